import DrillEngine
import Foundation

/// The parts of a Kubernetes object's metadata that probes read.
struct ObjectMeta: Decodable {
    let name: String
    let namespace: String?
    let deletionTimestamp: String?
    let annotations: [String: String]?
    let ownerReferences: [Owner]?

    struct Owner: Decodable { let kind: String }
}

/// One of an object's status conditions.
struct Condition: Decodable {
    let type: String
    let status: String?
    let message: String?
}

extension [Condition]? {
    /// Whether the condition `Ready` is true.
    var isReady: Bool { self?.contains { $0.type == "Ready" && $0.status == "True" } ?? false }
}

extension Testbed {
    /// Runs the operator's `kubectl`, with his kubeconfig, and returns what it printed.
    @discardableResult
    func kubectl(_ arguments: String...) async throws -> String {
        do {
            return try await output(of: kubectl(arguments))
        } catch var error as NotYet {
            error.isTimeout = error.description.contains(/Timeout exceeded|deadline exceeded|i\/o timeout/)
            throw error
        }
    }

    /// The command line of `kubectl`, which gives up on a silent server.
    func kubectl(_ arguments: [String]) -> [String] {
        ["kubectl", "--request-timeout=\(5 * slowdown)s"] + arguments
    }

    /// The objects at a path of the API, which is read as it is to spare `kubectl` its discovery.
    func list<Item: Decodable>(_ type: Item.Type, at path: String) async throws -> [Item] {
        try JSONDecoder().decode(ObjectList<Item>.self, from: Data(await kubectl("get", "--raw", path).utf8))
            .items
    }
}

/// What the API answers for a kind of object.
struct ObjectList<Item: Decodable>: Decodable { let items: [Item] }
