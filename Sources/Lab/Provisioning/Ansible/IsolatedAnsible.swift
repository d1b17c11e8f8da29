import Basics
package import Boundary
import DrillManifest
import Foundation
package import Machines
import StrictYAML

/// Runs Ansible's programs on a copy of a repository, without a network and without the user's home.
///
/// An inventory can be a program, and a configuration can name plugins, so even reading them runs a stranger's code.
package struct IsolatedAnsible {
    private let namespace: Namespace
    private let root: OperatorRoot
    /// The cache for the output of commands, and a key for everything that the output depends on besides the command.
    private let answers: (cache: Cache, key: CacheKey)?
    private let excessive: ExcessiveFiles?
    /// The Python that a sandbox's Ansible runs with.
    package static let python = "/usr/bin/python3"
    /// The limits of one command.
    private static let timeout = Duration.seconds(120)
    private static let memoryKiB = 1 << 20
    private static let outputLimit = 32 << 20

    /// Runs `body` with an isolated Ansible; `copy` fills the folder that it is given with the repository's files.
    ///
    /// `collections` are the repository's own; they are ignored if `mounts` has an installation, which already has them.
    /// With a `cache`, a command that has succeeded with the same files and the same Ansible is not run again.
    /// `checksYAML` is false for a reader that has the limits of YAML itself, and goes on with the other files.
    package static func with<Value>(
        mounts: [Mount] = [], collections: [OwnCollection] = [], environment: [String: String],
        cache: Cache? = nil, checksYAML: Bool = true, copy: (String) throws -> Void,
        _ body: (IsolatedAnsible) async throws -> Value
    ) async throws -> Value {
        let temporary = try TemporaryFolder()
        defer { temporary.remove() }
        let folder = temporary.path
        try HostFiles.makePrivateFolder("\(folder)/home")
        try copy("\(folder)/files")
        let excessive = checksYAML ? try ExcessiveFiles(withholdingIn: "\(folder)/files") : nil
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
            let value = try await body(
                IsolatedAnsible(namespace: namespace, root: root, answers: answers, excessive: excessive))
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
        func past(_ limit: String) -> DrillError {
            DrillError("\(failure): that needs more than the limit of \(limit)", next: "split the input")
        }
        // `ulimit` fails if the limit is lower already.
        let script = #"ulimit -d \#(Self.memoryKiB) 2>/dev/null; cd "$0" && exec "$@""#
        let result: CommandResult
        do {
            result = try await HostCommand.run(
                namespace.operatorCommand(root, ["sh", "-c", script, AnsibleSetup.lab] + command),
                deadline: Self.timeout, outputLimit: Self.outputLimit)
        } catch BoundaryError.deadline {
            throw past(Self.timeout.inWords)
        }
        let text = result.text
        guard text.utf8.count < Self.outputLimit else { throw past("\(Self.outputLimit >> 20) MB of output") }
        guard !result.succeeded else { return text }
        try refuseExcess { [said = result.errorText] in said.contains($0) }
        guard !(result.errorText + text).contains("MemoryError") else {
            throw past("\(Self.memoryKiB >> 20) GB of memory")
        }
        let words = result.errorText.replacing(AnsibleSetup.lab + "/", with: "").split(
            whereSeparator: \.isWhitespace
        )
        .joined(separator: " ")
        // Drop the warning that Ansible prints for every YAML inventory that names no plugin.
        .replacing(/\[WARNING\]: [^\[]*no root 'plugin' key[^\[]*/, with: "")
        // The error names the line, and its text would push the cause out of what is quoted.
        .replacing(/The offending line appears to be:.*?\^ here/, with: "")
        // Python prints the reason last. Ansible prints it after its warnings, but for an inventory in the warnings.
        guard command[0] != Self.python else {
            throw DrillError(failure, lastSeen: String(words.suffix(300)))
        }
        let error = command[0] == "ansible-inventory" ? nil : words.firstRange(of: "ERROR")
        throw DrillError(
            failure, lastSeen: String(words[(error?.lowerBound ?? words.startIndex)...].prefix(600)))
    }

    /// Throws the error of the first file that is past a limit and that a command has read.
    func refuseExcess(where wasRead: (_ path: String) -> Bool) throws {
        if let error = excessive?.errors.first(where: { wasRead($0.file) }) { throw DrillError("\(error)") }
    }

    /// An inventory as one YAML document, with its variables where they were written.
    package func inventory(_ path: String) async throws -> String {
        let yaml = try await output(
            of: ["ansible-inventory", "--inventory=\(path)", "--list", "--yaml", "--export"],
            or: "Ansible cannot read \(path)")
        // Each of its files may be within the limits, and their sum past them.
        guard let excess = YAMLLimits.excess(in: yaml, file: path) else { return yaml }
        throw DrillError("\(path), with its hosts and variables: \(excess.message)")
    }
}
