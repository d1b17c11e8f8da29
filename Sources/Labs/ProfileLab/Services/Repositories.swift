import Boundary
import Foundation
import Machines

/// The repositories on their machine, and their mirror on another.
struct Repositories {
    private let sandbox: Sandbox
    private static let own = "/srv/git/lab.git"
    private static let mirror = "/var/backups/git/lab.git"
    /// Runs a command as the user that owns the mirror.
    private static let asBackup = ["runuser", "-u", "backup", "--"]
    /// How long one command may take: the mirroring is the longest.
    private static let look = Duration.seconds(100)

    init(in sandbox: Sandbox) { self.sandbox = sandbox }

    /// The settings that make pushes durable.
    ///
    /// Without them pushes still succeed, but are lost at the next power cut.
    func settings() async throws -> [Substring] {
        let look = """
            cd \(Self.own)
            git config --file config --get-regexp '^(core[.]fsync|receive[.])'
            readlink hooks/post-receive
            """
        return try await sandbox.machine(Database.machine)
            .mustRun(["sh", "-ec", look], failing: "the repository does not report its settings")
            .split(separator: "\n")
    }

    /// Checks that the mirror has what was committed 95 s ago; it may be up to 110 s behind.
    func requireRecentMirror() async throws {
        // Use this host's clock, because the clients make their commits on this host.
        let moment = "--before=@\(Int(Date().timeIntervalSince1970) - 95)"
        let due = try await sandbox.machine(Database.machine).mustRun(
            ["runuser", "-u", "git", "--", "git", "-C", Self.own, "rev-list", "-1", moment, "main"],
            deadline: Self.look, failing: "the repository does not report its commits"
        ).trimmingCharacters(in: .whitespacesAndNewlines)
        guard !due.isEmpty else { return }
        try await requireMirrored(due)
    }

    /// Checks that the mirror has a commit.
    private func requireMirrored(_ commit: String) async throws {
        let isThere = ["git", "-C", Self.mirror, "merge-base", "--is-ancestor", commit, "main"]
        try await sandbox.machine(Database.backups).mustRun(
            Self.asBackup + isThere, deadline: Self.look, failing: "the mirror lacks \(commit)")
    }

    /// Waits until the mirror has the repository's newest commit, and its timer is active.
    ///
    /// A mirroring begins every minute and may take 50 s (``Lab/concessions(losing:)``). Here it is started at once to
    /// save that minute, but the wait still allows for both.
    ///
    /// - Returns: What was seen, in a line.
    func becomeMirrored(within deadline: Duration) async throws -> String {
        let timeout = max(deadline, .seconds(110))
        let own = try sandbox.machine(Database.machine)
        let backups = try sandbox.machine(Database.backups)
        return try await eventually("the repositories are mirrored", within: timeout, every: .seconds(1)) {
            let head = try await own.mustRun(
                ["runuser", "-u", "git", "--", "git", "-C", Self.own, "rev-parse", "main"],
                deadline: Self.look, failing: "the repository does not report its newest commit"
            ).trimmingCharacters(in: .whitespacesAndNewlines)
            try await backups.mustRun(
                ["systemctl", "is-active", "--quiet", "lab-mirror-repositories.timer"],
                deadline: Self.look, failing: "nothing mirrors the repositories every minute")
            try await backups.mustRun(
                ["systemctl", "start", "lab-mirror-repositories.service"],
                deadline: Self.look, failing: "the repositories could not be mirrored")
            try await requireMirrored(head)
            // A push or a mirroring does not read older objects, which a power cut may have damaged.
            let check = ["fsck", "--no-dangling", "--no-progress"]
            try await own.mustRun(
                ["runuser", "-u", "git", "--", "git", "-C", Self.own] + check,
                deadline: Self.look, failing: "the repository is damaged")
            try await backups.mustRun(
                Self.asBackup + ["git", "-C", Self.mirror] + check,
                deadline: Self.look, failing: "the mirror is damaged")
            return "\(backups.name) has \(head.prefix(8))"
        }
    }
}
