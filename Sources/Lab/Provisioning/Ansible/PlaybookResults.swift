import Basics
package import Evidence
package import Foundation

/// What a run of `ansible-playbook` has done, as the callback `recovery_drills.sandbox.results` writes it.
package struct PlaybookResults: Decodable {
    /// A task or a handler that has reported a change.
    package struct ChangedTask: Decodable {
        package let play: String
        package let task: String
        package let hosts: [String]
        /// Its diffs on all hosts; empty if its module shows none.
        package let diff: String
    }

    /// A task that failed on one host.
    struct Failure: Decodable {
        let task: String
        let host: String
        /// Whether the play went on, because of `ignore_errors`.
        let isIgnored: Bool
        let message: String
        let stderr: String
        /// The task's standard output; over SSH with a terminal, as for a `script` task, it includes the errors.
        var stdout: String?
        /// The module's whole result.
        let details: String
    }

    /// A host's line of the recap.
    package struct Tally: Decodable {
        package let host: String
        package let ok: Int
        package let changed: Int
        let unreachable: Int
        let failures: Int
    }

    /// A task that has put files from the repository or from a release at a path, or below it.
    struct Install: Decodable {
        let path: String
        /// When the task began and ended, in seconds since 1970.
        let began: Double, ended: Double
    }

    /// The plays that have begun.
    var plays: [String] = []
    var sources: [PlaySource]?
    package var changes: [ChangedTask] = []
    var failures: [Failure] = []
    var installs: [Install]?
    /// Empty if the run ended before its recap, or no play matched a host.
    package var recap: [Tally] = []

    /// The hosts on which a play did not come to its end, each with the reason.
    package var unfinished: [String] {
        recap.compactMap {
            $0.unreachable > 0 ? "\($0.host) is unreachable" : $0.failures > 0 ? "\($0.host) failed" : nil
        }
    }

    /// One line for each task whose failure was ignored.
    var ignored: [String] { Self.summaries(of: failures.filter(\.isIgnored)) }

    /// What stopped the run: in one line, if Ansible says that, and in full.
    ///
    /// - Parameter log: All that it printed. No callback sees an error of Ansible itself, such as a missing role.
    package func cause(log: String) -> (summary: String?, details: String) {
        let fatal = fatal
        guard fatal.isEmpty else {
            let details = fatal.map { "\($0.task), on \($0.host): \($0.details)" }
            return (Self.summaries(of: fatal).first, details.joined(separator: "\n"))
        }
        let lines = log.split(whereSeparator: \.isNewline).prefix { !$0.hasPrefix("PLAY RECAP") }
        let start = lines.lastIndex { $0.hasPrefix("ERROR!") || $0.hasPrefix("[ERROR]") }
        return (
            start.map { String(lines[$0]) },
            (start.map { lines[$0...] } ?? lines.suffix(20)).joined(separator: "\n")
        )
    }

    /// A sentence that names the task that stopped the run, without any of its output.
    var failedTask: String? { fatal.first.map { "the task \"\($0.task)\" failed on \($0.host)" } }

    /// The last failure of each host on which a play did not end, in their order; earlier ones were rescued.
    private var fatal: [Failure] {
        recap.filter { $0.failures + $0.unreachable > 0 }
            .compactMap { tally in failures.lastIndex { $0.host == tally.host && !$0.isIgnored } }
            .sorted().map { failures[$0] }
    }

    private static func summaries(of failures: [Failure]) -> [String] {
        var seen: Set<String> = []
        return failures.filter { seen.insert($0.task).inserted }.map { first in
            let hosts = failures.filter { $0.task == first.task }.map(\.host).joined(separator: ", ")
            // A command's own error says more than "non-zero return code".
            let words = [
                first.message.split(whereSeparator: \.isNewline).first?.shortened(to: 300),
                LastError.of(first.stderr) ?? first.stdout.flatMap(LastError.of),
            ].compactMap(\.self).joined(separator: ": ")
            return "the task \"\(first.task)\" failed on \(hosts)\(words.isEmpty ? "" : ": \(words)")"
        }
    }
}

extension PlaybookResults {
    /// Reads the callback's file, without the secrets; empty if Ansible ended before its first play.
    package init(_ file: Data?, without secrets: Redactor) {
        self = file.flatMap { try? JSONDecoder().decode(Self.self, from: secrets.redact(json: $0)) } ?? Self()
    }
}
