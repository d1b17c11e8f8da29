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
        case .links(let url): return AppClient(http, base: url, token: secret)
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

extension StorePlan {
    /// The client for one of the five built-in stores, and its secret.
    func client(
        _ credentials: LedgerCredentials, of plan: LedgerPlan
    ) throws -> (store: StoreClientPlan, secret: String) {
        guard let address = addresses.first else { throw StoreError("\(store) has no address") }
        func need<Value>(_ value: Value?) throws -> Value {
            guard let value else { throw StoreError("\(plan.credentials) has nothing for \(store)") }
            return value
        }
        let (client, secret): (StoreClientPlan.Client, String)
        switch store {
        case .vault:
            client = .vault(nodes: addresses, mount: "secret", path: "lab/drill")
            secret = try need(credentials.vault).token
        case .postgres:
            let login = try need(credentials.postgres)
            client = .postgres(address: address, database: "erp", user: login.user, sslMode: "verify-full")
            secret = login.password
        case .app:
            client = .links(url: address)
            secret = try need(credentials.app).token
        case .volume:
            client = .http(url: address + "/uploads")
            secret = try need(credentials.app).token
        case .git:
            let login = try need(credentials.git)
            client = .git(url: address, user: login.user)
            secret = login.password
        }
        let named = StoreClientPlan(
            name: store.rawValue, client: client, interval: interval, timeout: patience, readTimeout: reading)
        return (named, secret)
    }
}
