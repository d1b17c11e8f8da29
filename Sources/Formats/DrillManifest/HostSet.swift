/// A name for all the hosts that serve one service's downloads (docs/reference/downloads.md has the same table).
package enum HostSet: String, CaseIterable, Sendable {
    case apt
    case github
    case k3s
    case dockerHub = "docker-hub"
    case ghcr
    case quay
    case ecrPublic = "ecr-public"
    case registryK8s = "registry-k8s"

    /// Debian's own servers, for when this host's mirrors lack the image's release, as on Ubuntu.
    private static let debian = ["deb.debian.org", "security.debian.org"]

    /// The set's host names, which may have wildcards.
    package var hosts: [String] {
        switch self {
        case .apt:
            Set(AptServer.all().map(\.host) + Self.debian).filter { $0.contains(where: \.isLetter) }.sorted()
        case .github: ["github.com", "api.github.com", "codeload.github.com", "*.githubusercontent.com"]
        // The installer downloads k3s from GitHub, and k3s pulls its images from Docker Hub.
        case .k3s: ["get.k3s.io", "update.k3s.io"] + Self.github.hosts + Self.dockerHub.hosts
        case .dockerHub:
            [
                "docker.io", "*.docker.io", "production.cloudflare.docker.com",
                "production.cloudfront.docker.com",
            ]
        case .ghcr: ["ghcr.io", "pkg-containers.githubusercontent.com"]
        case .quay: ["quay.io", "*.quay.io"]
        // Anybody can get a name below cloudfront.net, so the two that serve ECR's layers are named in full.
        case .ecrPublic:
            [
                "public.ecr.aws", "ecr-public.aws.com", "d2glxqk2uabbnd.cloudfront.net",
                "d5l0dvt14r5h8.cloudfront.net",
            ]
        // This registry only redirects to the nearest cloud.
        case .registryK8s:
            [
                "registry.k8s.io", "*.registry.k8s.io", "*-docker.pkg.dev",
                "prod-registry-k8s-io-*.amazonaws.com",
            ]
        }
    }

    /// The smallest set that contains a host; of `apt`, only the hosts count that it has on each computer.
    package init?(having host: String) {
        let found = Self.allCases.filter { set in
            (set == .apt ? Self.debian : set.hosts).contains {
                ProfileManifest.DownloadsEntry.matches($0, host)
            }
        }
        guard let smallest = found.min(by: { $0.hosts.count < $1.hosts.count }) else { return nil }
        self = smallest
    }
}
