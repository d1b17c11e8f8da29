/// A script with what a person adds by hand: Ctrl-C for a watch, and a second window for a forwarded port.
///
/// The script keeps its line numbers. It may call the two functions of `helpers`.
package struct AdaptedScript: Sendable {
    /// Bash's definitions of those functions, on one line.
    package static let helpers = #"""
        __drill_watch() { local status=0; "$@" || status=$?; case $status in 124 | 137)
        echo "[stopped watching]" >&2; return 0 ;; esac; return "$status"; };
        __drill_listening() { local tries; for ((tries = 0; tries < 300; tries++)); do
        grep -qsE ":$(printf %04X "$1") 0+:0000 0A" /proc/net/tcp /proc/net/tcp6 && return 0;
        kill -0 "$!" 2>/dev/null || break; sleep 0.1; done; echo "nothing listens on port $1" >&2; return 1; };
        """#.replacing("\n", with: " ")

    package let text: String
    package private(set) var wantsTerminal = false
    /// Whether the script starts processes that may outlive it.
    package private(set) var startsJobs = false
    package private(set) var forwardsPort = false
    /// A description of each addition, with its line counted from 0.
    package private(set) var changes: [(line: Int, words: String)] = []

    package init(_ source: String, watch: Duration) {
        let script = ShellScript(source)
        let seconds = watch.components.seconds
        var edits: [(range: Range<Int>, new: String)] = []
        func insert(_ text: String, at offset: Int) { edits.append((offset..<offset, text)) }
        for command in script.commands {
            let calls = Call.all(in: command)
            guard let first = calls.first else { continue }
            let line = script.line(at: command.range.lowerBound)
            wantsTerminal = wantsTerminal || calls.contains(where: \.wantsTerminal)
            startsJobs = startsJobs || command.backgroundEnd != nil
            if let forward = calls.first(where: \.forwardsPort) {
                startsJobs = true
                forwardsPort = true
                let wait = forward.forwardedPort.flatMap {
                    forward.place == .here ? " __drill_listening \($0);" : nil
                }
                if let end = command.backgroundEnd {
                    insert(wait ?? "", at: end)
                } else if command.isAlone, !forward.hasFlag("f") {
                    insert(" &" + (wait ?? ""), at: command.range.upperBound)
                    changes.append((line, "runs in the background until the section ends"))
                }
            } else if command.backgroundEnd == nil, calls.contains(where: \.neverEnds) {
                // Only root can stop what `sudo` started, so `timeout` goes after `sudo`.
                let bounded = first.name == "sudo" && calls.count > 1 ? calls[1] : first
                insert("__drill_watch ", at: first.program.range.lowerBound)
                let terminal = calls.contains { $0.name == "watch" } ? "env TERM=\"${TERM:-dumb}\" " : ""
                insert("timeout -k 2 \(seconds) \(terminal)", at: bounded.program.range.lowerBound)
                changes.append((line, "is watched for \(seconds) s"))
            }
        }
        text = Replacement.applying(
            edits.sorted { $0.range.lowerBound < $1.range.lowerBound }, to: script.bytes)
    }
}
