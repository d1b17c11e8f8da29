import Foundation
import Provisioning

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
    /// Runs `kubectl` with the operator's kubeconfig, and returns what it printed.
    @discardableResult
    func kubectl(_ arguments: String...) async throws -> String { try await runKubectl(arguments) }

    private func runKubectl(_ arguments: [String]) async throws -> String {
        do {
            return try await output(of: kubectl(arguments))
        } catch var error as NotYet {
            error.isTimeout = error.description.contains(/Timeout exceeded|deadline exceeded|i\/o timeout/)
            throw error
        }
    }

    /// A `kubectl` command line with a timeout, so that it gives up on a silent server.
    func kubectl(_ arguments: [String]) -> [String] {
        ["kubectl", "--request-timeout=\(5 * slowdown)s"] + arguments
    }

    /// Reads a path of the Kubernetes API with `--raw`, which saves `kubectl` the time for API discovery.
    @discardableResult
    func read(_ path: String) async throws -> Data { try await askAPI(path, or: ["get", "--raw", path]) }

    /// The objects that the API lists at a path.
    func list<Item: Decodable>(_ type: Item.Type, at path: String) async throws -> [Item] {
        try JSONDecoder().decode(ObjectList<Item>.self, from: await read(path)).items
    }

    /// Sends a request through the health check's shared connection, or runs `kubectl` with `arguments` if there is none.
    @discardableResult
    func askAPI(_ path: String, patch: String? = nil, or arguments: [String]) async throws -> Data {
        let plain: @Sendable () async throws -> Data = { try await Data(runKubectl(arguments).utf8) }
        guard let connection = KubernetesConnection.current else { return try await plain() }
        return try await connection.request(path, patch: patch, or: plain)
    }
}

/// What the API answers for a kind of object.
struct ObjectList<Item: Decodable>: Decodable { let items: [Item] }
