import Foundation
import Ledger

extension StoreSession {
    /// Opens the store's client; nothing is sent yet.
    func openClient() throws -> any StoreClient {
        let http = HTTPConnection(authority: plan.authority)
        switch store.client {
        case .vault(let nodes, let mount, let path):
            return VaultClient(
                http, nodes: nodes, token: secret, mount: mount, path: "\(path)/\(plan.prefix)")
        case .postgres(let address, let database, let user, let sslMode):
            return try PostgresClient(
                address: address, database: database, user: user, password: secret, sslMode: sslMode,
                authority: plan.authority)
        case .git(let url, let user):
            return try GitClient(url: url, login: (user, secret), authority: plan.authority)
        case .http(let url): return HTTPStoreClient(http, base: url, token: secret)
        case .commands(let write, let readAll, let folder):
            return ScriptClient(write: write, readAll: readAll, folder: folder)
        }
    }
}

extension StoreClientPlan {
    /// The client's token or password; empty if it has none.
    func readSecret() throws -> String {
        guard let secretFile else { return "" }
        guard let text = try? String(contentsOfFile: secretFile, encoding: .utf8) else {
            throw StoreError(
                "\(secretFile), the secret of store \(name), cannot be read; the plays must create it")
        }
        return text.trimmingCharacters(in: .whitespacesAndNewlines)
    }
}
