/// A name for all the hosts that one service sends its downloads from (docs/downloads.md has the same table).
package enum HostSet: String, CaseIterable, Sendable {
    case apt
    case github
    case k3s
    case dockerHub = "docker-hub"
    case ghcr
    case quay
    case ecrPublic = "ecr-public"
    case registryK8s = "registry-k8s"

    /// The servers of an image whose release no mirror of this host has, as on Ubuntu.
    private static let debian = ["deb.debian.org", "security.debian.org"]

    /// Its names, with wildcards.
    package var hosts: [String] {
        switch self {
        case .apt:
            Set(AptServer.all().map(\.host) + Self.debian).filter { $0.contains(where: \.isLetter) }.sorted()
        case .github: ["github.com", "api.github.com", "codeload.github.com", "*.githubusercontent.com"]
        // Its installer takes the program from GitHub, and the program takes its images from Docker Hub.
        case .k3s: ["get.k3s.io", "update.k3s.io"] + Self.github.hosts + Self.dockerHub.hosts
        case .dockerHub:
            [
                "docker.io", "*.docker.io", "production.cloudflare.docker.com",
                "production.cloudfront.docker.com",
            ]
        case .ghcr: ["ghcr.io", "pkg-containers.githubusercontent.com"]
        case .quay: ["quay.io", "*.quay.io"]
        // Anybody can get a name below cloudfront.net, so the two that send its layers are named in full.
        case .ecrPublic:
            [
                "public.ecr.aws", "ecr-public.aws.com", "d2glxqk2uabbnd.cloudfront.net",
                "d5l0dvt14r5h8.cloudfront.net",
            ]
        // It only redirects, to the cloud that is nearest.
        case .registryK8s:
            [
                "registry.k8s.io", "*.registry.k8s.io", "*-docker.pkg.dev",
                "prod-registry-k8s-io-*.amazonaws.com",
            ]
        }
    }

    /// The smallest set with a host, but for `apt`, which differs from one host to the next.
    package init?(having host: String) {
        let found = Self.allCases.filter { set in
            set != .apt && set.hosts.contains { ProfileManifest.DownloadsEntry.matches($0, host) }
        }
        guard let smallest = found.min(by: { $0.hosts.count < $1.hosts.count }) else { return nil }
        self = smallest
    }
}
