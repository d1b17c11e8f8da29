import Boundary
package import DrillManifest
import Evidence
package import Foundation
package import Machines
package import StrictYAML
import Synchronization

/// A playbook of the profile, run from the operator's side as in production.
package struct AnsiblePlaybook: Provisioner {
    /// The playbook and the inventory, relative to the profile's folder.
    package let playbook: String
    package let inventory: String
    /// Further arguments of `ansible-playbook`.
    private let options: [String]

    /// The name of the sandbox's log with the output of all playbooks, without secrets.
    package static let fullLog = "plays"
    /// This limit is only for a play that hangs: a play that installs a cluster may need more than an hour.
    private static let timeout = Duration.seconds(4 * 3600)
    /// The file in the operator's home with the output of the running playbook.
    private static let log = ".ansible.log"
    /// The file in the operator's home with the running playbook's ``PlaybookResults``.
    private static let results = ".ansible-results.json"

    /// One for each playbook of an `ansible` step, in their order.
    package static func all(in node: YAMLNode, files: ProfileFiles) throws -> [AnsiblePlaybook] {
        let keys = try node.mapping(keys: ["playbook", "inventory", "vars", "tags", "skipTags"])
        let inventory = try files.path(keys.require("inventory"))
        var options = try options(
            withVariablesIn: (keys["vars"]?.oneOrMany() ?? []).map(files.path), of: files)
        for (key, option) in [("tags", "--tags"), ("skipTags", "--skip-tags")] {
            options += try (keys[key]?.oneOrMany() ?? []).map { "\(option)=\(try $0.string())" }
        }
        return try keys.require("playbook").oneOrMany().map {
            AnsiblePlaybook(playbook: try files.path($0), inventory: inventory, options: options)
        }
    }

    /// The options that give a playbook its stand-ins.
    static func options(withVariablesIn paths: [String], of files: ProfileFiles) -> [String] {
        // Force port 22: variables beside a playbook override the inventory's, and may name production's port.
        paths.map { "--extra-vars=@\($0)" }
            + (files.tree == nil ? [] : ["--extra-vars=ansible_port=22 ansible_ssh_port=22"])
    }

    /// The arguments of `ansible-playbook`.
    package var arguments: [String] { ["--inventory=\(inventory)"] + options + ["--", playbook] }

    /// The files that it names, and the folders of variables that Ansible reads beside them.
    package var ownFiles: [String] {
        let beside = [playbook, inventory].flatMap { (path: String) -> [String] in
            let folder: [String] = path.split(separator: "/").dropLast().map(String.init)
            return ["group_vars", "host_vars"].map { name in
                (folder + [name]).joined(separator: "/")
            }
        }
        return [playbook, inventory] + beside + variableFiles
    }

    /// The files under `vars`, whose values outrank all others.
    package var variableFiles: [String] {
        options.compactMap { $0.wholeMatch(of: /--extra-vars=@(.+)/).map { String($0.1) } }
    }

    /// The options that leave tasks out by their tags.
    var skipping: [String] { options.filter { $0.hasPrefix("--skip-tags") } }

    /// The playbook's path with its tag options, since two steps may run different parts of one playbook.
    package var title: String {
        ([playbook] + options.filter { !$0.hasPrefix("--extra-vars") }).joined(separator: " ")
    }

    package var summary: String { "run \(title)" }

    /// Runs it, and reports each play when it begins.
    package func provision(_ testbed: Testbed, progress: BringUp) async throws {
        let (exit, output, file) = try await run(in: testbed) { progress.detail($0) }
        let secrets = (try? Redactor(SecretStore(folder: testbed.sandbox.safe).secrets())) ?? .none
        let log = secrets.redact(output)
        let results = PlaybookResults(file, without: secrets)
        let full = testbed.sandbox.log(Self.fullLog)
        try HostFiles.write("\(HostFiles.text(full) ?? "")# \(summary)\n\(log)\n", to: full)
        for failure in results.ignored { progress.note("  ignored: \(failure)") }
        try await InstalledFiles(in: testbed.sandbox).add(results.installs ?? [], in: testbed)
        try PlaySource.add(results.sources ?? [], in: testbed.sandbox)
        guard exit != 0 else { return }
        let (cause, details) = results.cause(log: log)
        let units = await secrets.redact(testbed.failedUnits())
        let ownUnits = details.contains("journalctl") ? await testbed.failedUnits(namedIn: details) : ""
        var error = DrillError(
            "\(cause ?? "Ansible exited with \(exit)") (\(playbook))", lastSeen: details + units,
            next: Self.remedy(
                for: details + ownUnits,
                hasFailedUnits: !units.isEmpty))
        error.withoutOutput = "\(results.failedTask ?? "Ansible exited with \(exit)") (\(playbook))"
        if results.failedTask != nil { error.headline = cause }
        throw error
    }

    /// Runs it with further options, and calls `began` with each play.
    ///
    /// - Returns: Its status, all that it printed, and the file of its results; both may contain secrets.
    package func run(
        with options: [String] = [], in testbed: Testbed,
        began: @escaping @Sendable (String) -> Void = { _ in }
    ) async throws -> (exit: Int, log: String, results: Data?) {
        let home = testbed.root.home
        let log = SharedPath("\(home)/\(Self.log)")
        let results = SharedPath("\(home)/\(Self.results)")
        try log.remove()
        defer { try? results.remove() }
        let script = """
            umask 022
            export PLAY_RESULTS="$HOME/\(Self.results)"
            export ANSIBLE_CALLBACKS_ENABLED="recovery_drills.sandbox.results${ANSIBLE_CALLBACKS_ENABLED:+,$ANSIBLE_CALLBACKS_ENABLED}"
            # `operator.env` may have replaced the path, and the callback must still be found.
            export ANSIBLE_COLLECTIONS_PATH="$ANSIBLE_COLLECTIONS_PATH:/collections"
            exec ansible-playbook "$@" >"$HOME/\(Self.log)" 2>&1
            """
        let ended = Mutex(false)
        let reported = Mutex(0)
        async let reporting: Void = eventually(
            "the plays end", within: Self.timeout * testbed.slowdown * 2, every: .seconds(1)
        ) {
            let hasEnded = ended.withLock { $0 }
            let plays = PlaybookResults(try? results.data(), without: .none).plays
            for play in plays.dropFirst(reported.withLock { $0 }) { began(play) }
            reported.withLock { $0 = max($0, plays.count) }
            if !hasEnded { throw NotYet("they still run") }
        }
        let output = try await testbed.run(
            ["sh", "-c", script, "sh"] + options + arguments, timeout: Self.timeout)
        ended.withLock { $0 = true }
        try await reporting
        return (output.exit, (try? log.text()) ?? output.stderr, try? results.data())
    }

    /// What to do about an error, which may come from a difference between sandbox and server instead of from the play.
    static func remedy(for error: String, hasFailedUnits: Bool = false) -> String {
        TaskObstacle(shownBy: error)?.remedy
            ?? (hasFailedUnits
                ? "look at the failed units first, since they may be the cause"
                : "fix the play and run again")
    }
}
