package import Boundary
import DrillManifest
import Foundation
package import Machines

/// Runs Ansible's programs on a copy of a repository, without a network and without the user's home.
///
/// An inventory can be a program, and a configuration can name plugins, so even reading them runs a stranger's code.
package struct IsolatedAnsible {
    private let namespace: Namespace
    private let root: OperatorRoot
    /// The cache for the output of commands, and a key for everything that the output depends on besides the command.
    private let answers: (cache: Cache, key: CacheKey)?
    /// The Python that a sandbox's Ansible runs with.
    package static let python = "/usr/bin/python3"

    /// Runs `body` with an isolated Ansible; `copy` fills the folder that it is given with the repository's files.
    ///
    /// `collections` are the repository's own; they are ignored if `mounts` has an installation, which already has them.
    /// With a `cache`, a command that has succeeded with the same files and the same Ansible is not run again.
    package static func with<Value>(
        mounts: [Mount] = [], collections: [OwnCollection] = [], environment: [String: String],
        cache: Cache? = nil, copy: (String) throws -> Void,
        _ body: (IsolatedAnsible) async throws -> Value
    ) async throws -> Value {
        let folder = FileManager.default.temporaryDirectory.appending(path: "drillctl-\(UUID().uuidString)")
            .path
        try HostFiles.makePrivateFolder("\(folder)/home")
        defer { try? FileManager.default.removeItem(atPath: folder) }
        try copy("\(folder)/files")
        let answers = try? cache.map { ($0, try key(of: "\(folder)/files", mounts, environment)) }
        var mounts = mounts + [Mount(source: "\(folder)/files", target: AnsibleSetup.lab, writable: true)]
        if !collections.isEmpty, !mounts.contains(where: { $0.target == AnsibleSetup.inside }) {
            for own in collections { try own.link(into: "\(folder)/ansible", lab: AnsibleSetup.lab) }
            mounts.append(Mount(source: "\(folder)/ansible", target: AnsibleSetup.inside))
        }
        let namespace = try await Namespace.open(
            NamespaceLayout(id: "reading", statusFolder: "\(folder)/status"))
        let root = OperatorRoot(
            home: "\(folder)/home", mounts: mounts,
            environment: environment.merging(["ANSIBLE_INVENTORY_UNPARSED_FAILED": "yes"]) { $1 })
        do {
            let value = try await body(IsolatedAnsible(namespace: namespace, root: root, answers: answers))
            await namespace.close()
            return value
        } catch {
            await namespace.close()
            throw error
        }
    }

    private static func key(of files: String, _ mounts: [Mount], _ environment: [String: String]) throws
        -> CacheKey
    {
        var key = CacheKey()
        try key.add("files", folder: files)
        try key.add("the host's packages", file: "/var/lib/dpkg/status")
        // A mount's path is enough for the key, because an installation's cache folder is named after its content.
        for mount in mounts { key.add("mount \(mount.target)", string: mount.source) }
        for (name, value) in environment { key.add("variable \(name)", string: value) }
        return key
    }

    /// What a command prints in the repository's top folder.
    ///
    /// - Throws: `DrillError` with `failure` and Ansible's own words if it fails.
    package func output(of command: [String], or failure: String) async throws -> String {
        guard let cache = answers?.cache, var key = answers?.key else {
            return try await run(command, or: failure)
        }
        key.add("command", string: command.joined(separator: "\0"))
        if let known = try? await cache.data(kind: "plays", key: key) {
            return String(decoding: known, as: UTF8.self)
        }
        let printed = try await run(command, or: failure)
        try? await cache.store(Data(printed.utf8), kind: "plays", key: key)
        return printed
    }

    private func run(_ command: [String], or failure: String) async throws -> String {
        let result = try await HostCommand.run(
            namespace.operatorCommand(
                root, ["sh", "-c", #"cd "$0" && exec "$@""#, AnsibleSetup.lab] + command),
            deadline: .seconds(120),
            outputLimit: 32 << 20)
        guard !result.succeeded else { return result.text }
        let words = result.errorText.replacing(AnsibleSetup.lab + "/", with: "").split(
            whereSeparator: \.isWhitespace
        )
        .joined(separator: " ")
        // Drop the warning that Ansible prints for every YAML inventory that names no plugin.
        .replacing(/\[WARNING\]: [^\[]*no root 'plugin' key[^\[]*/, with: "")
        // Python prints the reason last. Ansible prints it after its warnings, but for an inventory in the warnings.
        guard command[0] != Self.python else {
            throw DrillError(failure, lastSeen: String(words.suffix(300)))
        }
        let error = command[0] == "ansible-inventory" ? nil : words.firstRange(of: "ERROR")
        throw DrillError(
            failure, lastSeen: String(words[(error?.lowerBound ?? words.startIndex)...].prefix(600)))
    }

    /// An inventory as one YAML document, with its variables where they were written.
    package func inventory(_ path: String) async throws -> String {
        try await output(
            of: ["ansible-inventory", "--inventory", path, "--list", "--yaml", "--export"],
            or: "Ansible cannot read \(path)")
    }
}
