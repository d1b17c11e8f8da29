import DrillManifest
package import Ledger
import Provisioning
package import StrictYAML

extension StoreClientPlan {
    /// The keys of each client that `use:` can name.
    private static let clients = [
        "postgres": ["address", "database", "user", "passwordFile", "sslmode"],
        "vault": ["address", "mount", "path", "tokenFile"],
        "git": ["address", "user", "passwordFile"],
        "http": ["address", "tokenFile"],
    ]
    private static let sslModes = ["disable", "allow", "prefer", "require", "verify-ca", "verify-full"]

    /// Decodes one entry of a manifest's `stores`.
    package init(_ entry: YAMLMapping.Entry, _ components: Components) throws {
        let name = try entry.keyNode.string(
            matching: /[a-z][a-z0-9_-]*/, "a name of lowercase letters and digits")
        let written = try entry.value.anyMapping()
        let kind = try written["use"]?.choice(
            "store client", among: Set(Self.clients.keys).union(MachineStore.Kind.allCases.map(\.rawValue)))
        let local = try MachineStore.Kind(of: written)
        let own =
            local.map { $0.keys + $0.places } ?? kind.flatMap { Self.clients[$0] } ?? ["write", "readAll"]
        let keys = try entry.value.mapping(keys: own + ["use", "every", "timeout"])
        func text(_ key: String) throws -> String { try keys.require(key).string() }
        func url() throws -> String {
            try keys.require("address").string(
                matching: /https?:\/\/\S*[^\/\s]/, "a URL without a slash at its end")
        }

        let (client, secretFile): (Client, String?)
        switch (local, kind) {
        case (let local?, _):
            client = Self.client(
                of: try MachineStore(local, keys, components), named: name, user: components.user)
            secretFile = nil
        case (_, "postgres"):
            client = try .postgres(
                address: keys.require("address").string(matching: /[^:\s]+:[0-9]{1,5}/, "HOST:PORT"),
                database: text("database"), user: text("user"),
                sslMode: keys["sslmode"]?.choice("sslmode", among: Self.sslModes) ?? "verify-full")
            secretFile = try text("passwordFile")
        case (_, "vault"):
            client = try .vault(
                nodes: [url()], mount: keys["mount"]?.string() ?? "secret",
                path: keys["path"]?.string() ?? "ledger")
            secretFile = try text("tokenFile")
        case (_, "git"):
            client = try .git(url: url(), user: text("user"))
            secretFile = try text("passwordFile")
        case (_, "http"):
            client = try .http(url: url())
            secretFile = try keys["tokenFile"]?.string()
        default:
            // The ledger's client sees the profile's folder at this path.
            client = try .commands(
                write: Self.command(keys.require("write"), components),
                readAll: Self.command(keys.require("readAll"), components),
                folder: "/profile")
            secretFile = nil
        }
        func milliseconds(_ key: String) throws -> Int? {
            try keys[key].map { Int(try $0.duration() / .milliseconds(1)) }
        }
        let startsKubectl = written["pod"] != nil || written["claim"] != nil
        let every = startsKubectl ? 2000 : 500
        let timeout = startsKubectl ? 15_000 : 5000
        try self.init(
            name: name, client: client, secretFile: secretFile, interval: milliseconds("every") ?? every,
            timeout: milliseconds("timeout") ?? timeout, readTimeout: 20_000)
    }

    private static func client(of store: MachineStore, named name: String, user: String) -> Client {
        func remote(_ script: String) -> String {
            store.machine.map { MachineStore.ssh(to: $0, as: user, script) }
                ?? #"bash -euo pipefail -c \#(store.script(script).asShellWord) store "$@""#
        }
        let mark = "/tmp/prepared-\(name)"
        guard store.replicas.isEmpty else { return client(following: store, preparedIf: mark, user: user) }
        return .commands(
            write:
                "[ -e \(mark) ] || { \(remote(store.prepare)) </dev/null; : >\(mark); }; exec \(remote(store.write))",
            readAll: "exec \(remote(store.readAll))", folder: "/profile")
    }

    /// A client that stays with the primary until a write fails there, and then looks for it again.
    ///
    /// Replicas are asked first, because an old primary that has just booted also claims to be the primary.
    private static func client(following store: MachineStore, preparedIf mark: String, user: String) -> Client
    {
        let remote = { (script: String) in MachineStore.ssh(to: #""$machine""#, as: user, script) }
        let search = """
            for machine in \((store.replicas + [store.whereabouts]).joined(separator: " ")) ''; do
                [ -n "$machine" ] || { echo 'no machine has the primary' >&2; exit 1; }
                ! timeout --foreground 3 \(remote(store.isPrimary)) </dev/null &>/dev/null || break
            done
            """
        // Check before each write, because MariaDB lets root write to a replica.
        let check = store.kind == .mariadb ? "\(store.isPrimary); " : ""
        let write = """
            machine=$(cat \(mark).primary 2>/dev/null) || \(search)
            rm -f \(mark).primary
            [ -e \(mark) ] || { \(remote(store.prepare)) </dev/null; : >\(mark); }
            \(remote(check + store.write))
            echo "$machine" >\(mark).primary
            """
        return .commands(
            write: write, readAll: "\(search)\nexec \(remote(store.readAll))", folder: "/profile")
    }

    /// The bash text for a store's command, which is a script's path, or a `run` or `script` with an optional machine.
    private static func command(_ node: YAMLNode, _ components: Components) throws -> String {
        guard node.isMapping else {
            return #"exec bash -euo pipefail \#(try components.files.path(node).asShellWord) "$@""#
        }
        let command = try ShellCommand(node.mapping(keys: ["run", "script", "on"]), components)
        return command.machine.map { "exec \(MachineStore.ssh(to: $0, as: components.user, command.script))" }
            ?? command.script
    }

    /// The same store on machines that are slower by a factor.
    package func slowed(by factor: Int) -> StoreClientPlan {
        var slowed = self
        slowed.interval *= factor
        slowed.timeout *= min(factor, 4)
        slowed.readTimeout *= min(factor, 4)
        return slowed
    }
}

extension MachineStore.Kind {
    /// Nil unless the entry is a one-line store.
    package init?(of entry: YAMLMapping) throws {
        let name = try entry["use"]?.string() ?? ""
        // Without `on` or `pod`, `use: postgres` is the client that connects over the network.
        guard name != "postgres" || entry["on"] != nil || entry["pod"] != nil else { return nil }
        self.init(rawValue: name)
    }
}
