import Foundation
import Testing

@testable import FaultsAndProbes

struct OutdatedPodsTests {
    private let outdated = OutdatedPods()

    private func decoded<Value: Decodable>(_ json: String) throws -> Value {
        try JSONDecoder().decode(Value.self, from: Data(json.utf8))
    }

    private func lines(container: String, mode: String, elsewhere: String = "") async throws -> [String] {
        let pods = """
            [{"metadata": {"name": "pooler-1", "namespace": "db"}, "spec": {"volumes": [{"configMap": {"name": "pooler"}}]},
              "status": {"phase": "Running", "containerStatuses": [{"containerID": "\(container)"}]}}]
            """
        let configMaps = """
            [{"metadata": {"name": "pooler", "namespace": "db"}, "data": {"mode": "\(mode)"}},
             {"metadata": {"name": "unused", "namespace": "db"}, "data": {"mode": "\(elsewhere)"}},
             {"metadata": {"name": "pooler", "namespace": "other"}, "data": {"mode": "\(elsewhere)"}}]
            """
        return try await outdated.find(among: decoded(pods), using: ["ConfigMap": decoded(configMaps)]).map(
            \.words)
    }

    @Test func `a pod is named until it restarts, or the edit is taken back`() async throws {
        let line = "pod db/pooler-1 has started with the old ConfigMap pooler"
        #expect(try await lines(container: "1", mode: "old") == [])
        #expect(try await lines(container: "1", mode: "new") == [line])
        #expect(try await lines(container: "1", mode: "new") == [line])
        #expect(try await lines(container: "1", mode: "old", elsewhere: "new") == [])
        #expect(try await lines(container: "2", mode: "new") == [])
    }

    @Test func `a Secret counts also if an operator has written it`() async throws {
        let pods = """
            [{"metadata": {"name": "shop-1", "namespace": "shop"}, "spec": {"volumes": [{"secret": {"secretName": "mail"}}]},
              "status": {"phase": "Running", "containerStatuses": [{"containerID": "1"}]}}]
            """
        func lines(password: String) async throws -> [String] {
            let secrets = """
                [{"metadata": {"name": "mail", "namespace": "shop", "ownerReferences": [{"kind": "VaultStaticSecret"}]},
                  "data": {"password": "\(password)"}}]
                """
            return try await outdated.find(among: decoded(pods), using: ["Secret": decoded(secrets)]).map(
                \.words)
        }
        #expect(try await lines(password: "old") == [])
        #expect(
            try await lines(password: "new") == [
                "pod shop/shop-1 has started with the old Secret mail"
            ])
    }

    @Test func `volumes and variables are followed`() throws {
        let references: SettingsReferences = try decoded(
            """
            {"volumes": [{"secret": {"secretName": "a"}}, {"projected": {"sources": [{"secret": {"name": "b"}}]}}],
             "initContainers": [{"envFrom": [{"configMapRef": {"name": "c"}}]}],
             "containers": [{"name": "app", "env": [{"valueFrom": {"secretKeyRef": {"name": "d"}}}]}]}
            """)
        #expect(references.names == ["Secret a", "Secret b", "ConfigMap c", "Secret d"])
    }
}
