import Foundation
import Runbooks
import Synchronization
import Testing

@testable import Operator

/// Follows a runbook's text in a shell that is isolated like those of Tests/Support/isolation.py.
///
/// The shell has an empty root, the host's `/usr` read-only, and only a loopback. Of the host's files, it can change only
/// its own folder.
struct Following {
    /// Which processes the shell sees.
    enum Processes {
        /// Only its own, as in a sandbox.
        case own
        /// Also the host's, for tests of processes that outlive the shell.
        case shared
    }

    private static let isolation = """
        /usr/bin/bwrap --unshare-user --unshare-net --unshare-ipc --cap-drop ALL --die-with-parent
        --dev /dev --proc /proc --dir /tmp --ro-bind /usr /usr --ro-bind /etc/alternatives /etc/alternatives
        --ro-bind /etc/passwd /etc/passwd --ro-bind /etc/group /etc/group
        --symlink usr/bin /bin --symlink usr/sbin /sbin --symlink usr/lib /lib --symlink usr/lib64 /lib64
        """.split(whereSeparator: \.isWhitespace).map(String.init)

    var processes = Processes.own
    var human: SimulatedHuman?
    /// How long a step may take.
    ///
    /// A minute is enough on a busy host. Only tests of the deadline itself set less.
    var deadline: Duration = .seconds(60)
    var environment = ["PATH": "/usr/bin:/bin", "LANG": "C.UTF-8"]
    var errands: ManualActionRunner?

    /// A new folder, removed afterwards.
    static func inFolder<Value>(_ body: (String) async throws -> Value) async throws -> Value {
        let folder = "/tmp/op-\(UInt32.random(in: 0...(.max)))"
        try FileManager.default.createDirectory(
            atPath: folder, withIntermediateDirectories: false, attributes: [.posixPermissions: 0o700])
        defer { try? FileManager.default.removeItem(atPath: folder) }
        return try await body(folder)
    }

    func launch(folder: String) -> ShellLaunch {
        let options = (processes == .own ? ["--unshare-pid"] : []) + ["--bind", folder, folder, "--"]
        return ShellLaunch(
            command: Self.isolation + options + OperatorShell.command(folder: folder), folder: folder,
            environment: environment)
    }

    /// Follows the only section of a text, and returns the outcome.
    func callAsFunction(
        _ markdown: String, onEvent: (SectionEvent) -> Void = { _ in }
    ) async throws -> SectionOutcome {
        try await Self.inFolder { folder in
            try await follow(markdown, in: launch(folder: folder), onEvent: onEvent)
        }
    }

    /// Does the same in a shell that is started with `launch`.
    func follow(
        _ markdown: String, in launch: ShellLaunch, onEvent: (SectionEvent) -> Void = { _ in }
    ) async throws -> SectionOutcome {
        let section = try #require(Runbook(text: markdown, name: "CLUSTER_RECOVERY.md").sections.first)
        let human = try human ?? SimulatedHuman(table: .empty, secrets: [:])
        return try await OperatorShell.with(launch) { shell in
            await SectionFollower.follow(
                section, in: shell, human: human, stepDeadline: deadline,
                errands: errands, onEvent: onEvent)
        }
    }
}

/// A section with one block for each script.
func runbook(_ scripts: String..., item: String = "[AGENT] Do it.") -> String {
    "# Recovery\n\nSome prose.\n\n"
        + scripts.map { "\(item)\n\n```sh\n\($0)\n```\n" }.joined(separator: "\n")
}

/// The number of the first line that contains the word.
func line(of word: String, in markdown: String) throws -> Int {
    let lines = markdown.split(separator: "\n", omittingEmptySubsequences: false)
    return try #require(lines.firstIndex { $0.contains(word) }) + 1
}
