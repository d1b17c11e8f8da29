import DrillManifest
import Provisioning

/// The external hosts from which tasks download.
struct DownloadedHosts {
    /// The sets and hosts that are known to be public.
    let wellKnown: [String]
    /// The other hosts, sorted; any of them may be production's.
    let others: [String]

    /// Public hosts that are in no `HostSet`, each with the hosts to which it redirects downloads.
    private static let publicHosts = [
        "pypi.org": ["files.pythonhosted.org"], "files.pythonhosted.org": [], "download.docker.com": [],
        "get.docker.com": ["download.docker.com"], "lscr.io": ["ghcr.io"],
    ]
    /// Modules that download from a host which is not named in their arguments.
    private static let implied = ["pip": ["pypi.org"]]
    /// For each module, the argument that names a container image.
    private static let images = [
        "docker_container": "image", "docker_image": "name", "podman_container": "image",
        "docker_image_pull": "name", "podman_image": "name",
    ]
    /// Modules that only write or print text, so that a URL in their arguments is not a download.
    private static let writing: Set = [
        "copy", "lineinfile", "blockinfile", "replace", "debug", "fail", "assert",
    ]

    init(by all: [PlayTask], images: [String], installsK3s: Bool = false) {
        let tasks = all.filter { $0.runs && !Self.writing.contains($0.shortModule) }
        var named = tasks.flatMap(Self.hosts(of:)) + images.compactMap(Self.registry)
        // A Compose file that could not be read most likely has images of Docker Hub.
        if images.compactMap(Self.registry).isEmpty, tasks.contains(where: Self.runsCompose) {
            named.append("docker.io")
        }
        let hosts = Set(named + named.flatMap { Self.publicHosts[$0] ?? [] })
        var sets = Set(hosts.compactMap(HostSet.init(having:)))
        // A package from another apt repository may depend on any Debian package.
        if all.contains(where: { $0.runs && $0.addsPackageSource }) || hosts.contains("get.docker.com") {
            sets.insert(.apt)
        }
        if installsK3s || sets.contains(.k3s) {
            sets = sets.subtracting([.github, .dockerHub]).union([.k3s])
        }
        wellKnown =
            HostSet.allCases.filter(sets.contains).map(\.rawValue)
            + hosts.intersection(Self.publicHosts.keys).sorted()
        others = hosts.subtracting(Self.publicHosts.keys).filter {
            HostSet(having: $0) == nil && $0 != ProfileManifest.DownloadsEntry.hostLoopback
        }.sorted()
    }

    private static func hosts(of task: PlayTask) -> [String] {
        let texts = task.arguments.values.joined().filter { $0.contains("/") }
        let named = texts.flatMap {
            $0.matches(of: /\b(?:https?|oci):\/\/((?:[A-Za-z0-9-]+\.)+[A-Za-z]+)(?![\w.:@{-])/).map {
                $0.1.lowercased()
            }
        }
        let registries = ["ghcr.io", "quay.io", "registry.k8s.io", "docker.io"].filter { registry in
            texts.contains { $0.contains("\(registry)/") }
        }
        let ofImages = (images[task.shortModule].map { task[$0] } ?? []).compactMap(registry)
        return named + registries + ofImages + (implied[task.shortModule] ?? [])
    }

    /// The registry host of an image; nil if the image is local, or if a variable hides the host.
    private static func registry(of image: String) -> String? {
        let first = image.prefix { !"/:".contains($0) }
        guard first != "localhost", !first.contains(where: "{$".contains) else { return nil }
        return image.contains("/") && image.prefix { $0 != "/" }.contains(where: ".:".contains)
            ? first.lowercased() : "docker.io"
    }

    private static func runsCompose(_ task: PlayTask) -> Bool {
        task.shortModule.hasPrefix("docker_compose")
            || task["_", "cmd"].contains { $0.contains(/docker.compose .*up/) }
    }
}
