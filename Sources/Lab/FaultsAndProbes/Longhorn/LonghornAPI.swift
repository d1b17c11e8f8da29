import DrillManifest
import Provisioning
import StrictYAML

/// Reads Longhorn's objects with the operator's `kubectl`.
struct LonghornAPI {
    let namespace: String

    init(_ keys: YAMLMapping) throws { namespace = try keys["namespace"]?.string() ?? "longhorn-system" }

    /// Decodes a volume's name or its `NAMESPACE/CLAIM`; claims are allowed because most volumes have generated names.
    static func reference(_ node: YAMLNode) throws -> String {
        try node.string(
            matching: /(?:[a-z0-9][a-z0-9-]*\/)?[a-z0-9][a-z0-9.-]*/,
            "NAMESPACE/CLAIM or the name of a Longhorn volume")
    }

    /// The objects of one kind, such as `replicas`.
    func list<Item: Decodable>(_ kind: String, in testbed: Testbed) async throws -> [Item] {
        try await testbed.list(Item.self, at: "/apis/longhorn.io/v1beta2/namespaces/\(namespace)/\(kind)")
    }

    func state(in testbed: Testbed) async throws -> LonghornState {
        async let volumes: [Longhorn.Volume] = list("volumes", in: testbed)
        async let engines: [Longhorn.Engine] = list("engines", in: testbed)
        async let replicas: [Longhorn.Replica] = list("replicas", in: testbed)
        async let persistent = testbed.list(Longhorn.PersistentVolume.self, at: "/api/v1/persistentvolumes")
        return try await LonghornState(
            volumes: volumes, engines: engines, replicas: replicas, persistentVolumes: persistent)
    }

    func warnings(in testbed: Testbed) async throws -> [Longhorn.Event] {
        try await testbed.list(
            Longhorn.Event.self, at: "/api/v1/namespaces/\(namespace)/events?fieldSelector=type%3DWarning")
    }

    /// The snapshots of a volume that must be the same in all its replicas, oldest first.
    func comparableSnapshots(of volume: String, in testbed: Testbed) async throws -> [String] {
        let snapshots: [Longhorn.Snapshot] = try await list("snapshots", in: testbed)
        return try snapshots.comparable(of: volume)
    }
}
