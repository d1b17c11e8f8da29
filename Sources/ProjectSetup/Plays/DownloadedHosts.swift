import DrillManifest

/// The hosts outside from which tasks download.
struct DownloadedHosts {
    /// The well-known ones.
    let sets: [HostSet]
    /// The others, sorted; any of them may be production's.
    let others: [String]

    /// Modules that take what they need from a host which no argument names.
    private static let implied = ["pip": ["pypi.org", "files.pythonhosted.org"]]
    /// The arguments that name an image.
    private static let images = [
        "docker_container": "image", "docker_image": "name", "podman_container": "image",
    ]
    /// Modules whose text is no place to download from.
    private static let writing: Set = [
        "copy", "lineinfile", "blockinfile", "replace", "debug", "fail", "assert",
    ]

    init(by all: [PlayTask], installsK3s: Bool) {
        let tasks = all.filter { $0.runs && !Self.writing.contains($0.shortModule) }
        let hosts = Set(tasks.flatMap(Self.hosts(of:)))
        var sets = Set(hosts.compactMap(HostSet.init(having:)))
        // A package from another repository may need any of Debian's.
        if !InstalledPackages(by: tasks).otherSources.isEmpty { sets.insert(.apt) }
        if installsK3s || sets.contains(.k3s) {
            sets = sets.subtracting([.github, .dockerHub]).union([.k3s])
        }
        self.sets = HostSet.allCases.filter(sets.contains)
        others = hosts.filter {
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
        let fromDockerHub = (images[task.shortModule].map { task[$0] } ?? []).contains { image in
            !image.contains("{")
                && !(image.contains("/") && image.prefix { $0 != "/" }.contains { ".:".contains($0) })
        }
        return named + registries + (fromDockerHub ? ["docker.io"] : []) + (implied[task.shortModule] ?? [])
    }
}
