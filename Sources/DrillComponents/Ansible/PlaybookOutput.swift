import Foundation

/// What a run of `ansible-playbook --diff` has changed, read from its default output.
///
/// ansible-core has no machine-readable output with diffs: its `junit` callback drops them, and unreachable hosts too.
/// Only the recap decides whether something changed or failed. The tasks are read to say what.
struct PlaybookOutput {
    /// A task or a handler that has reported a change.
    struct Change: Equatable {
        let play: String
        let task: String
        var hosts: [String] = []
        /// The lines of its diffs on all hosts; empty if its module shows none.
        var diff: [String] = []
    }

    /// A host's line of the recap.
    struct Tally: Equatable {
        let host: String
        let ok: Int
        let changed: Int
        let unreachable: Int
        let failed: Int
    }

    /// The variables that keep a user's `ansible.cfg` from giving the output another form.
    static let settings = [
        "ANSIBLE_NOCOWS": "yes", "ANSIBLE_VERBOSITY": "0", "ANSIBLE_CHECK_MODE_MARKERS": "no",
        "ANSIBLE_DISPLAY_ARGS_TO_STDOUT": "no", "ANSIBLE_CALLBACK_RESULT_FORMAT": "json",
        "ANSIBLE_CALLBACK_FORMAT_PRETTY": "no",
    ]

    private(set) var changes: [Change] = []
    /// Empty if the run ended before its recap, or no play matched a host.
    private(set) var recap: [Tally] = []

    init(_ output: String) {
        var current = Change(play: "", task: "")
        var isInDiff = false
        var isInRecap = false
        for line in output.split(whereSeparator: \.isNewline) {
            if let banner = Self.banner(line) {
                if !current.hosts.isEmpty { changes.append(current) }
                current =
                    banner.kind == "PLAY"
                    ? Change(play: banner.name, task: "") : Change(play: current.play, task: banner.name)
                (isInDiff, isInRecap) = (false, banner.kind == "PLAY RECAP")
            } else if isInRecap {
                if let tally = Self.tally(line) { recap.append(tally) }
            } else if let result = Self.result(line) {
                if result.isChange, !current.hosts.contains(result.host) { current.hosts.append(result.host) }
                isInDiff = false
            } else if isInDiff || line.hasPrefix("--- before") || line.hasPrefix("diff skipped: ") {
                // A file's own lines begin with a space, `+` or `-` here, so none passes for a banner or a result.
                current.diff.append(String(line))
                isInDiff = true
            }
        }
        if !current.hosts.isEmpty { changes.append(current) }
    }

    /// The number of changes on all hosts.
    var changed: Int { recap.reduce(0) { $0 + $1.changed } }

    /// The hosts on which a play did not come to its end, each with the reason.
    var unfinished: [String] {
        recap.compactMap {
            $0.unreachable > 0 ? "\($0.host) is unreachable" : $0.failed > 0 ? "\($0.host) failed" : nil
        }
    }

    static func banner(_ line: Substring) -> (kind: Substring, name: String)? {
        guard line.hasSuffix("***"),
            let match = line.wholeMatch(of: /(PLAY RECAP|PLAY|TASK|RUNNING HANDLER)(?: \[(.*)\])? \*+/)
        else { return nil }
        return (match.1, String(match.2 ?? ""))
    }

    private static func result(_ line: Substring) -> (host: String, isChange: Bool)? {
        guard let match = line.prefixMatch(of: /(ok|changed|skipping|failed|fatal): \[([^\] ]+)/) else {
            return nil
        }
        // The recap counts a change also for a task whose failure is ignored.
        let hasChangedAndFailed = match.1.hasPrefix("fa") && line.contains(#""changed": true"#)
        return (String(match.2), match.1 == "changed" || hasChangedAndFailed)
    }

    private static func tally(_ line: Substring) -> Tally? {
        let counts = /(\S+) +: ok=([0-9]+) +changed=([0-9]+) +unreachable=([0-9]+) +failed=([0-9]+)/
        guard let match = line.prefixMatch(of: counts), let ok = Int(match.2), let changed = Int(match.3),
            let unreachable = Int(match.4), let failed = Int(match.5)
        else { return nil }
        return Tally(
            host: String(match.1), ok: ok, changed: changed, unreachable: unreachable, failed: failed)
    }
}
