package import Foundation

/// Runs this host's `git` in one folder.
///
/// It blocks, because a manifest is decoded synchronously. From a task, call it inside ``offPool(_:)``.
package struct Git: Sendable {
    /// Git could not be started, or has ended with another status than was expected.
    package struct Failure: Error {
        /// The first line of git's error output.
        package let said: String
    }

    /// Variables to remove: in a hook they would override `-C`, and `GIT_DIFF_OPTS` would override `--unified`.
    private static let overriding: Set = [
        "GIT_DIR", "GIT_COMMON_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_PREFIX", "GIT_DIFF_OPTS",
    ]

    package let folder: String

    package init(in folder: String) { self.folder = folder }

    /// The folder of the repository's objects and branches, which all its worktrees share; nil outside a repository.
    package var commonFolder: String? { answer(["rev-parse", "--path-format=absolute", "--git-common-dir"]) }

    /// The top folders of the repository's worktrees, the main one first.
    package var worktrees: [String] {
        (answer(["worktree", "list", "--porcelain"]) ?? "").split(separator: "\n")
            .filter { $0.hasPrefix("worktree ") }.map { String($0.dropFirst("worktree ".count)) }
    }

    /// Runs git, and returns what it prints.
    ///
    /// - Parameter consume: Gets the output in pieces, which is then not kept. If it returns false, git is stopped.
    package func data(
        _ arguments: [String], succeeding statuses: [Int32] = [0], input: String? = nil,
        variables: [String: String] = [:], consume: ((UnsafeRawBufferPointer) -> Bool)? = nil
    ) throws(Failure) -> Data {
        let fixed = ["LC_ALL": "C", "GIT_OPTIONAL_LOCKS": "0", "GIT_NO_REPLACE_OBJECTS": "1"]
        // Turn off fsmonitor, since a repository's configuration may name a program to run for it.
        let git = ["git", "-C", folder, "-c", "core.fsmonitor=false", "-c", "core.quotePath=true"]
        let (status, output, errors) = try Self.starting {
            try Self.command(git + arguments, variables: fixed.merging(variables) { $1 }).capture(
                input: input, consume: consume)
        }
        guard statuses.contains(status) else {
            let line = String(decoding: errors, as: UTF8.self).split(separator: "\n").first.map(String.init)
            throw Failure(said: line ?? "status \(status)")
        }
        return output
    }

    /// Runs a shell script of git commands, whose first argument is the folder, as if the user had typed them.
    ///
    /// So hooks can print, and a signing key can ask for its passphrase.
    package func runOnTerminal(script: String, _ arguments: [String]) throws(Failure) {
        let status = try Self.starting {
            try Self.command(["sh", script, folder] + arguments).runOnTerminal()
        }
        guard status == 0 else { throw Failure(said: "status \(status)") }
    }

    /// What git prints, without the last line feed; nil if it fails.
    package func answer(_ arguments: [String]) -> String? {
        (try? data(arguments)).map { String(decoding: $0, as: UTF8.self).trimmingCharacters(in: .newlines) }
    }

    /// Runs `body` on a thread of its own, and to its end even if the task is cancelled.
    package func offPool<Value: Sendable>(_ body: @escaping @Sendable (Git) -> Value) async -> Value {
        await withCheckedContinuation { continuation in
            Thread.detachNewThread { continuation.resume(returning: body(self)) }
        }
    }

    private static func command(_ words: [String], variables: [String: String] = [:]) -> BlockingCommand {
        BlockingCommand(
            words: ["/usr/bin/env"] + words,
            environment: ProcessInfo.processInfo.environment.filter { !overriding.contains($0.key) }
                .merging(variables) { $1 })
    }

    private static func starting<Value>(_ run: () throws -> Value) throws(Failure) -> Value {
        do {
            return try run()
        } catch {
            throw Failure(said: "git cannot be run: \(error)")
        }
    }
}
