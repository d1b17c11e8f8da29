/// For each thread and line of a trace, whether the thread was in the host's network namespace or in another one.
struct NetworkHistory {
    private struct Birth {
        let line: Int
        let parent: Int32
        let isApart: Bool
    }

    private var births: [Int32: [Birth]] = [:]
    /// When a thread itself changed networks: the line after which it was in the new one.
    private var moves: [Int32: [(line: Int, isApart: Bool)]] = [:]
    /// The host's network as the kernel names it, such as `net:[4026531833]`.
    private let host: String

    init(host: String) { self.host = host }

    /// Records a call that creates a thread or a network, or enters another network.
    mutating func take(_ call: TracedCall) {
        let makesNetwork = call.arguments.contains("CLONE_NEWNET")
        switch call.name {
        case "clone", "clone3", "fork", "vfork":
            guard let made = call.made else { return }
            births[made, default: []].append(
                Birth(line: call.began, parent: call.thread, isApart: makesNetwork))
        case "unshare" where makesNetwork && call.result == 0:
            moves[call.thread, default: []].append((call.ended, true))
        case "setns" where call.result == 0 && (makesNetwork || call.arguments.contains("net:[")):
            // If strace cannot name the descriptor's network, assume that it is the host's.
            let isApart = call.arguments.contains("net:[") && !call.arguments.contains(host)
            moves[call.thread, default: []].append((call.ended, isApart))
        default: break
        }
    }

    /// Records that another thread of a process ran `execve` and so took over the number of its first thread.
    mutating func supersede(_ thread: Int32, by other: Int32, line: Int) {
        births[thread, default: []].append(Birth(line: line, parent: other, isApart: false))
    }

    /// Whether the thread was outside the host's network; false if the thread's start was not traced.
    func isApart(_ thread: Int32, at line: Int) -> Bool {
        let birth = birth(of: thread, before: line)
        let move = moves[thread]?.filter { $0.line < line && $0.line > birth?.line ?? 0 }.max {
            $0.line < $1.line
        }
        if let move { return move.isApart }
        guard let birth else { return false }
        return birth.isApart || isApart(birth.parent, at: birth.line)
    }

    /// The thread that created this one, and the line on which it did.
    func parent(of thread: Int32, at line: Int) -> (thread: Int32, line: Int)? {
        birth(of: thread, before: line).map { ($0.parent, $0.line) }
    }

    /// The latest birth of a thread with this number, since the kernel reuses numbers.
    private func birth(of thread: Int32, before line: Int) -> Birth? {
        births[thread]?.filter { $0.line < line }.max { $0.line < $1.line }
    }
}
