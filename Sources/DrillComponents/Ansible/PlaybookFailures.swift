import Foundation

/// The tasks that failed in a run of `ansible-playbook`, read from its default output.
struct PlaybookFailures {
    /// A task that failed on some hosts.
    struct Failure: Equatable {
        let task: String
        var hosts: [String] = []
        /// All that Ansible printed of the failure.
        var lines: [Substring] = []
        var isIgnored = false

        /// The task, its hosts and the module's message, in one line.
        var summary: String {
            "the task \"\(task)\" failed on \(hosts.joined(separator: ", "))"
                + (message.map { ": \($0)" } ?? "")
        }

        /// A command's own last line says more than "non-zero return code", so it is added.
        private var message: String? {
            struct Result: Decodable { let msg: String?, stderr: String? }
            guard let line = lines.first, let start = line.firstRange(of: "=> {"),
                let result = try? JSONDecoder().decode(
                    Result.self, from: Data(line[start.lowerBound...].dropFirst(3).utf8))
            else { return nil }
            let parts = [
                result.msg?.split(whereSeparator: \.isNewline).first,
                result.stderr?.split(whereSeparator: \.isNewline).last,
            ].compactMap(\.self)
            return parts.isEmpty ? nil : String(parts.joined(separator: ": ").prefix(300))
        }
    }

    private let all: [Failure]
    private let log: String

    init(in log: String) {
        var all: [Failure] = []
        var current = Failure(task: "")
        var isInFailure = false
        for line in log.split(whereSeparator: \.isNewline) {
            if let banner = PlaybookOutput.banner(line) {
                if !current.hosts.isEmpty { all.append(current) }
                (current, isInFailure) = (Failure(task: banner.name), false)
            } else if let host = line.prefixMatch(of: /(?:fatal|failed): \[([^\] ]+)/)?.1 {
                if !current.hosts.contains(String(host)) { current.hosts.append(String(host)) }
                current.lines.append(line)
                (current.isIgnored, isInFailure) = (false, true)
            } else if line == "...ignoring" {
                (current.isIgnored, isInFailure) = (true, false)
            } else if line.starts(with: /(?:ok|changed|skipping): \[|NO MORE HOSTS LEFT/) {
                isInFailure = false
            } else if isInFailure {
                current.lines.append(line)
            }
        }
        self.all = all + (current.hosts.isEmpty ? [] : [current])
        self.log = log
    }

    /// Those after which the play went on, because of `ignore_errors`.
    var ignored: [Failure] { all.filter(\.isIgnored) }

    /// The last failure of each host on which a play did not end, in their order; earlier ones were rescued.
    var fatal: [Failure] {
        let hosts = PlaybookOutput(log).recap.filter { $0.failed + $0.unreachable > 0 }.map(\.host)
        let counted = all.filter { !$0.isIgnored }
        let last = hosts.compactMap { host in counted.lastIndex { $0.hosts.contains(host) } }
        return Set(last).sorted().map { counted[$0] }
    }

    /// What stopped the run, in one line; nil if Ansible does not say.
    var summary: String? { fatal.first?.summary ?? ownError.first.map(String.init) }

    /// All that Ansible printed of what stopped the run; never its recap.
    var details: String {
        let lines = fatal.flatMap { ["TASK [\($0.task)]"[...]] + $0.lines }
        let text = (lines.isEmpty ? ownError : lines).joined(separator: "\n")
        return text.isEmpty ? String(beforeRecap.suffix(20).joined(separator: "\n")) : text
    }

    /// An error of Ansible itself, such as a role that is not found, with the lines that follow it.
    private var ownError: [Substring] {
        let lines = beforeRecap
        return lines.lastIndex { $0.hasPrefix("ERROR!") || $0.hasPrefix("[ERROR]") }.map {
            Array(lines[$0...])
        } ?? []
    }

    private var beforeRecap: [Substring] {
        log.split(whereSeparator: \.isNewline).prefix { !$0.hasPrefix("PLAY RECAP") }
    }
}
