extension LabSurvey {
    /// A container of Docker, of Podman or of a pod that is meant to keep running.
    struct Container: Codable, Sendable, Equatable {
        /// The key of its view, which is new for each pod.
        let id: String
        /// Its machine, or `kubernetes`.
        let place: String
        /// The lasting name of its pod, as `NAMESPACE/NAME`; outside a pod, its own name.
        let workload: String
        let name: String
        let image: String

        /// Such as `container web in pod shop/web`; all replicas have the same.
        var title: String { "container \(name)" + (place == "kubernetes" ? " in pod \(workload)" : "") }

        /// The image without its tag and its digest.
        var program: String { image.replacing(/(:[^\/@]*)?(@.*)?$/, with: "") }
    }
}

/// What a running container sees of the stored data, and at which paths its program looks for it.
struct ContainerView: Codable, Sendable, Equatable {
    struct Mount: Codable, Sendable, Hashable {
        /// The path inside the container.
        let point: String
        /// Where it is stored, such as `claim shop/data:/db` or `box:/srv/shop`; nil if it holds no lasting data.
        let source: String?
    }

    var mounts: [Mount]
    /// The stored folders that have files, and that another mount covers.
    var covered: Set<String> = []
    /// Its working folder, the paths in its arguments, and those to which its old paths are linked.
    var named: Set<String> = []
    /// The paths in its variables and mounted settings, by a digest of the name under which they are set.
    ///
    /// Unlike an argument, a setting that the program does not know is ignored.
    var settings: [String: Set<String>]?
    /// The paths in its mounts that it has open.
    var open: Set<String> = []
    /// What it has written since its start at the paths where the first survey had other mounts.
    var written: Set<String> = []

    var allNamed: Set<String> { named.union((settings ?? [:]).values.joined()) }

    var mountsOfData: [Mount] { mounts.filter { $0.source != nil } }

    /// The paths at which the container sees something stored, each with the point of its mount.
    func paths(of stored: String) -> [(path: String, point: String)] {
        mounts.compactMap { mount in
            guard let source = mount.source, stored.isAt(source) else { return nil }
            let path = mount.point + stored.dropFirst(source.count)
            let isCovered = mounts.contains {
                $0 != mount && $0.point.isAt(mount.point) && path.isAt($0.point)
            }
            return isCovered ? nil : (path, mount.point)
        }
    }
}

extension LabFile {
    /// Where it is stored, in the form of a mount's source; no pod and no container is part of that.
    var stored: String {
        claim.map { "claim \($0):\(path.dropFirst(root.path.count))" } ?? "\(machine):\(path)"
    }
}
