import Foundation
package import Runbooks
package import StrictYAML

/// A profile's `profile.yml`, decoded strictly (docs/reference/profiles.md).
///
/// Probes, actions and stores stay YAML nodes here: the components that they name decode their own keys.
package final class ProfileManifest: Sendable {
    /// The manifest's name in a profile's folder.
    package static let fileName = "profile.yml"
    /// The names that `provider` may have.
    package static let providers = ["containers", "qemu"]
    package static let keys = [
        "schema", "root", "provider", "needs", "production", "machines", "image", "tools", "downloads",
        "ansible", "base", "gitops", "buckets", "images",
        "provision", "afterBoot", "operator", "runbook", "probes", "settle", "baseline", "stores", "drills",
        "gates", "changes", "logs", "data", "logins",
    ]

    /// The folder that holds the manifest, `parity.yml` and `tools.lock`.
    package let folder: String
    /// The profile's files, and the check of the paths that the manifest names.
    package let files: ProfileFiles
    /// The provider that it runs on unless another is asked for.
    package let provider: String
    /// The capabilities that its plays, and so all its cases, need.
    package let needs: [YAMLNode]
    /// What no sandbox may reach.
    package let production: Production
    /// The machines, in the file's order.
    package let machines: [MachineEntry]
    /// What every machine starts from.
    package let image: Image
    /// The programs that come from conda-forge.
    package let tools: [Tool]
    /// What provisioning may download from; nil if nothing.
    package let downloads: DownloadsEntry?
    /// The operator's Ansible.
    package let ansible: Ansible
    /// The steps that turn blank machines into the lab.
    package let provision: [YAMLNode]
    /// With a built-in base, the manifest's own `provision`, which runs once after the first deployment.
    package let afterDeployment: [YAMLNode]
    /// The name of its built-in base; nil if it builds its own lab.
    package let base: String?
    /// The actions that bring the lab back after a cold boot, before any fault.
    package let afterBoot: [YAMLNode]
    /// The operator's side.
    package let operatorSide: OperatorSide
    /// The settings under the key `runbook`.
    package let runbook: RunbookSettings
    /// Whether there is a runbook; without one, ``runbook`` has its defaults.
    package let hasRunbook: Bool
    /// What Argo CD deploys on the built-in base; nil if the manifest builds its own lab.
    package let gitOps: YAMLNode?
    /// Production's names and addresses of the PostgreSQL server beside that cluster; nil if there is none.
    package let postgresHosts: [String]?
    /// The S3 buckets that the sandbox has in place of production's.
    package let buckets: [Bucket]
    /// The probes that make up "healthy", in the order in which they are awaited.
    package let probes: [YAMLMapping.Entry]
    /// How long the lab may take to become healthy.
    package let settle: Duration
    /// The command that prints the log lines which explain a failure.
    package let logs: YAMLNode?
    /// The commands that must print the same after a recovery as before the fault.
    package let baseline: [YAMLMapping.Entry]
    /// The folders whose files a recovery must leave as they were, by machine; volumes need not be named.
    package let dataFolders: [String: [String]]
    /// The users as whom the questions log in to the lab's sites.
    package let logins: [Login]
    /// The stores that clients write to.
    package let stores: [YAMLMapping.Entry]
    /// The drills, in the file's order.
    package let drills: [DrillEntry]
    /// The fidelity gates, by name; each decodes its own keys.
    package let gates: [YAMLMapping.Entry]
    /// How edits of files are applied to production, in the manifest's order.
    package let changes: [ChangeEntry]
    /// The text of the keys that define a provisioned lab, without comments and layout; other keys may change freely.
    package let provisioningKeys: String
    /// The text of the keys that define the machines and the operator's side before any step runs.
    package let machineKeys: String
    /// The values that begin with `TODO`: `drillctl init` has left them to be filled in.
    package let unfinished: [YAMLError]
    /// The whole manifest as it was read.
    package let document: YAMLNode

    /// Reads the manifest in a profile's folder; `name` is what errors call the file.
    package convenience init(folder: String, name: String) throws {
        try self.init(YAMLNode(contentsOf: "\(folder)/\(Self.fileName)", name: name), folder: folder)
    }

    /// Decodes a manifest whose paths are relative to `folder`, or to its `root`.
    package init(_ document: YAMLNode, folder: String) throws {
        // The schema comes first: a newer manifest would otherwise be refused for a key that is new.
        let number = try document.anyMapping().require("schema")
        guard (1...4).contains(try number.int()) else {
            throw number.error("this version reads schemas 1 to 4 only; install a newer one")
        }
        let keys = try document.mapping(keys: Self.keys)
        let files = try ProfileFiles(ofProfile: folder, root: keys["root"])
        self.folder = folder
        self.files = files
        self.document = document
        let base = try BuiltInBase(namedIn: keys)
        self.base = base?.name
        gitOps = try base.map { _ in try keys.require("gitops") }
        /// The base's value of a key, and then the manifest's own.
        func values(_ key: String) -> [YAMLNode] { [base?[key], keys[key]].compactMap(\.self) }
        needs = keys["needs"]?.oneOrMany() ?? []
        ansible = try keys["ansible"].map { try Ansible($0, files: files) } ?? Ansible()
        unfinished = document.leaves.compactMap { node in
            (try? node.string()).flatMap { $0.hasPrefix("TODO") ? node.error($0) : nil }
        }
        provider = try keys["provider"]?.choice("provider", among: Self.providers) ?? Self.providers[0]
        production = try Production(values("production").last ?? keys.require("production"))
        machines =
            try base?.machines(replacedBy: keys["machines"])
            ?? MachineEntry.all(in: keys.require("machines"))
        image = try values("image").last.map(Image.init) ?? Image()
        postgresHosts = try Self.postgresHosts(in: gitOps)
        let taken = machines.flatMap { [$0.name] + $0.aliases + $0.replaces } + (postgresHosts ?? [])
        buckets = try Bucket.all(in: keys["buckets"], besides: taken)
        // The base always has the server, since its checkpoint is the same for every project.
        let server = try buckets.isEmpty && base == nil ? [] : [Bucket.server()]
        tools = try (base?.tools() ?? []) + server + (keys["tools"]?.list().map(Tool.init) ?? [])
        downloads = try keys["downloads"].map { [production] in
            try DownloadsEntry($0, production: production)
        }
        provision = values("provision").first?.oneOrMany() ?? []
        afterDeployment = values("provision").dropFirst().flatMap { $0.oneOrMany() }
        afterBoot = values("afterBoot").flatMap { $0.oneOrMany() }
        let side = try keys["operator"].map { try OperatorSide($0, files: files) } ?? OperatorSide()
        operatorSide = try base?.completing(side, files: files) ?? side
        let hasRunbook =
            keys["runbook"] != nil
            || FileManager.default.fileExists(atPath: "\(files.folder)/\(RunbookSettings().path)")
        self.hasRunbook = hasRunbook
        runbook = try hasRunbook ? files.runbook(keys["runbook"], near: document) : RunbookSettings()
        probes = try Self.probes(in: base == nil ? [keys.require("probes")] : values("probes"))
        settle = try values("settle").last?.duration() ?? .seconds(120)
        logs = values("logs").last
        dataFolders = try (keys["data"]?.entries() ?? []).reduce(into: [:]) { [machines] folders, entry in
            folders[try entry.keyNode.choice("machine", among: machines.map(\.name))] = try entry.value
                .oneOrMany()
                .map { try $0.string(matching: /\/.+/, "an absolute path, such as /srv/photos") }
        }
        baseline = try keys["baseline"]?.entries() ?? []
        logins = try Login.all(in: keys["logins"])
        stores = try keys["stores"]?.entries() ?? []
        let storeNames = stores.map(\.key)
        drills = try (keys["drills"]?.entries() ?? []).map { try DrillEntry($0, stores: storeNames) }
        gates = try keys["gates"]?.entries() ?? []
        for gate in gates where drills.map(\.name).contains(gate.key) {
            throw gate.keyNode.error("a drill already has this name")
        }
        let probeNames = probes.map(\.key)
        changes =
            try keys["changes"]?.list().map { try ChangeEntry($0, probes: probeNames, files: files) } ?? []
        let optional = ["downloads", "ansible", "buckets"].filter { base == nil && keys[$0] != nil }
        func text(_ names: String...) -> String {
            (names + optional).map { "\($0): \(keys[$0]?.canonicalText ?? "")" }.joined(separator: "\n")
        }
        provisioningKeys =
            base == nil
            ? text("machines", "image", "tools", "provision", "afterBoot", "operator")
            : text("base", "machines", "tools", "afterBoot")
        machineKeys = text("machines", "image", "tools", "operator")
    }

    /// The probes of the base and of the manifest; without any, a drill could not fail.
    private static func probes(in nodes: [YAMLNode]) throws -> [YAMLMapping.Entry] {
        let entries = try nodes.flatMap { try $0.entries() }
        guard !entries.isEmpty else { throw nodes[0].error("name at least one") }
        var names: Set<String> = []
        for entry in entries where !names.insert(entry.key).inserted {
            throw entry.keyNode.error("the base already has a probe with this name")
        }
        return entries
    }
}

extension YAMLNode {
    /// A text that matches a pattern; `expected` describes the pattern in the error.
    package func string(matching pattern: Regex<Substring>, _ expected: String) throws -> String {
        let text = try string()
        guard text.wholeMatch(of: pattern) != nil else {
            throw error("expected \(expected), found `\(text)`")
        }
        return text
    }
}
