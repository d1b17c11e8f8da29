import Boundary
package import Provisioning
import StrictYAML

/// `longhorn.delete-objects`: Longhorn forgets a volume, as after a reinstall, and the replicas' folders stay.
///
/// Longhorn erases a replica's folder while its finalizer delays the deletion, so the finalizers are removed first.
/// Longhorn's mutating webhook would add them again, so it is removed until the objects are gone.
package struct VolumeObjectsDeletion: Action, Component {
    static let keys = ["volume", "namespace"]

    private struct Object: Decodable {
        struct Metadata: Decodable {
            let name: String
            let finalizers: [String]?
        }
        struct Spec: Decodable { let volume, volumeName: String? }
        let metadata: Metadata
        let spec: Spec
    }

    /// The Volume goes first: while it exists, Longhorn replaces each replica that it misses.
    private static let kinds = ["volumes", "engines", "replicas", "snapshots", "volumeattachments"]
    private static let webhook = "mutatingwebhookconfiguration/longhorn-webhook-mutator"

    private let api: LonghornAPI
    package let target: String

    init(_ keys: YAMLMapping, _ components: Components) throws {
        api = try LonghornAPI(keys)
        target = try LonghornAPI.reference(keys.require("volume"))
    }

    package var summary: String { "Longhorn's objects deleted" }

    package func perform(in testbed: Testbed) async throws {
        let state = try await api.state(in: testbed)
        let volume = try state.name(of: target)
        var folders: [ReplicaFolder] = []
        for folder in try state.folders(of: target) where try await folder.holdsReplica(in: testbed) {
            folders.append(folder)
        }
        guard !folders.isEmpty else { throw NotYet("no replica of \(target) has any data to keep") }

        let webhook = try await testbed.kubectl("get", Self.webhook, "--ignore-not-found", "--output=json")
        try await testbed.kubectl("delete", Self.webhook, "--ignore-not-found")
        // The API server takes a moment to forget a webhook, and Longhorn's validator to see that the Volume is gone.
        try await eventually(
            "the objects of \(target) are gone", within: .seconds(60) * testbed.slowdown,
            every: .milliseconds(100)
        ) { try await deleteObjects(of: volume, in: testbed) }
        if !webhook.isEmpty {
            try await testbed.output(of: testbed.kubectl(["create", "--filename=-"]), input: webhook)
        }

        for folder in folders where try await !folder.holdsReplica(in: testbed) {
            throw NotYet("\(folder) was erased with the objects")
        }
    }

    /// Removes the finalizers, or deletes the objects once none has a finalizer; throws `NotYet` until no object is left.
    private func deleteObjects(of volume: String, in testbed: Testbed) async throws {
        var all: [String] = []
        var finalized: [String] = []
        for kind in Self.kinds {
            for object: Object in try await api.list(kind, in: testbed)
            where (object.spec.volumeName ?? object.spec.volume ?? object.metadata.name) == volume {
                let name = "\(kind).longhorn.io/\(object.metadata.name)"
                all.append(name)
                if object.metadata.finalizers?.isEmpty == false { finalized.append(name) }
            }
        }
        guard !all.isEmpty else { return }
        let step =
            finalized.isEmpty
            ? ["delete", "--ignore-not-found", "--wait=false"] + all
            : ["patch", "--type=merge", #"--patch={"metadata":{"finalizers":null}}"#] + finalized
        try await testbed.output(of: testbed.kubectl(["--namespace", api.namespace] + step))
        throw NotYet(
            finalized.isEmpty
                ? "still there: \(all.joined(separator: ", "))"
                : "finalizers on \(finalized.joined(separator: ", "))")
    }
}
