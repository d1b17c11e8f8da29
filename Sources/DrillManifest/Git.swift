package import Foundation

/// The program `git` on this host, at work in one folder.
///
/// It blocks, because a manifest is decoded synchronously. From a task, call it inside ``offPool(_:)``.
package struct Git: Sendable {
    /// Git could not be started, or has ended with another status than was expected.
    package struct Failure: Error {
        /// The first line of its complaint.
        package let said: String
    }

    private let folder: String

    package init(in folder: String) { self.folder = folder }

    /// Runs git, and returns what it prints.
    package func data(
        _ arguments: [String], succeeding statuses: [Int32] = [0], input: String? = nil,
        variables: [String: String] = [:]
    ) throws(Failure) -> Data {
        let (process, output, errors) = (Process(), Pipe(), Pipe())
        process.executableURL = URL(filePath: "/usr/bin/env")
        // A repository's configuration may name a program that watches its files.
        process.arguments =
            ["git", "-C", folder, "-c", "core.fsmonitor=false", "-c", "core.quotePath=true"] + arguments
        process.environment = Settings.current.variables.merging(
            ["LC_ALL": "C", "GIT_OPTIONAL_LOCKS": "0", "GIT_NO_REPLACE_OBJECTS": "1"]
        ) { $1 }.merging(variables) { $1 }
        // It would override the number of lines of context.
        process.environment?["GIT_DIFF_OPTS"] = nil
        (process.standardOutput, process.standardError, process.standardInput) = (
            output, errors, FileHandle.nullDevice
        )
        // From a file, since git could block on its output while a pipe is still being filled.
        let file = FileManager.default.temporaryDirectory.appending(path: "drill-git-\(UUID().uuidString)")
        defer { if input != nil { try? FileManager.default.removeItem(at: file) } }
        do {
            if let input {
                try Data(input.utf8).write(to: file, options: .withoutOverwriting)
                process.standardInput = try FileHandle(forReadingFrom: file)
            }
            try process.run()
        } catch {
            throw Failure(said: "git cannot be run: \(error.localizedDescription)")
        }
        // Reads all output before waiting for git to exit, because git would block on a full pipe. Its error messages
        // are too short to fill theirs.
        let data = output.fileHandleForReading.readDataToEndOfFile()
        let said = String(decoding: errors.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
        process.waitUntilExit()
        guard process.terminationReason == .exit, statuses.contains(process.terminationStatus) else {
            let line = said.split(separator: "\n").first.map(String.init)
            throw Failure(said: line ?? "status \(process.terminationStatus)")
        }
        return data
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
}
