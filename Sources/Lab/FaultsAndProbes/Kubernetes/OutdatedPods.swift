import Basics
package import Provisioning

/// Finds the pods that have kept running while one of their ConfigMaps or Secrets was edited.
package actor OutdatedPods {
    /// A ConfigMap or a Secret.
    struct Settings: Decodable {
        let metadata: ObjectMeta
        let data: [String: String]?
        let binaryData: [String: String]?
    }

    /// The parts of a pod that say which ConfigMaps and Secrets it uses, and which containers it runs.
    struct Reader: Decodable {
        struct Container: Decodable { let containerID: String? }
        struct Status: Decodable {
            let phase: String?
            let containerStatuses: [Container]?
        }
        let metadata: ObjectMeta
        let spec: SettingsReferences
        let status: Status
    }

    package struct Pod: Sendable {
        package let containers: [String]
        /// The edited settings that it uses, such as `ConfigMap tools/traefik`.
        package let edited: [String]
        package let words: String
    }

    /// By a pod's container ids, the hashes that its ConfigMaps and Secrets had when those containers were first seen.
    private var firstSeen: [[String]: [String: Int]] = [:]

    package init() {}

    /// Returns the outdated pods; call it before an edit too, to record the old settings.
    ///
    /// The result is empty without a cluster, or if the cluster does not answer, which the probes report.
    @discardableResult
    package func find(in testbed: Testbed) async -> [Pod] {
        async let pods = testbed.list(Reader.self, at: "/api/v1/pods")
        async let configMaps = testbed.list(Settings.self, at: "/api/v1/configmaps")
        // Skip the Secrets in which Helm keeps its large history.
        async let secrets = testbed.list(
            Settings.self, at: "/api/v1/secrets?fieldSelector=type%21%3Dhelm.sh/release.v1")
        return (try? await find(among: pods, using: ["ConfigMap": configMaps, "Secret": secrets])) ?? []
    }

    /// Takes the settings of the next look for those of a pod that is being replaced.
    package func forget(_ pod: Pod) { firstSeen[pod.containers] = nil }

    func find(among pods: [Reader], using settings: [String: [Settings]]) -> [Pod] {
        var outdated: [Pod] = []
        for pod in pods where pod.status.phase == "Running" && pod.metadata.deletionTimestamp == nil {
            let containers = (pod.status.containerStatuses ?? []).compactMap(\.containerID)
            let now = Self.hashes(of: settings, in: pod.metadata.namespace)
            let first = firstSeen[containers] ?? now
            firstSeen[containers] = first
            let edited = pod.spec.names.filter { first[$0] != now[$0] }.sorted()
            guard !edited.isEmpty else { continue }
            let namespace = pod.metadata.namespace ?? ""
            outdated.append(
                Pod(
                    containers: containers, edited: edited.map { $0.replacing(" ", with: " \(namespace)/") },
                    words: "pod \(namespace)/\(pod.metadata.name) has started with the old \(edited.inWords)")
            )
        }
        return outdated
    }

    /// Hashes a namespace's settings; an owned ConfigMap is a controller's state and is skipped, but an owned Secret is not.
    private static func hashes(of settings: [String: [Settings]], in namespace: String?) -> [String: Int] {
        var hashes: [String: Int] = [:]
        for (kind, objects) in settings {
            for object in objects
            where object.metadata.namespace == namespace
                && (kind == "Secret" || object.metadata.ownerReferences == nil)
            {
                hashes["\(kind) \(object.metadata.name)"] = [object.data, object.binaryData].hashValue
            }
        }
        return hashes
    }
}
