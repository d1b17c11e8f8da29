import Synchronization

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// Ends process groups in the order that leaves nothing behind.
package enum ProcessLeader {
    /// Kills a running command by the pid of its group's leader.
    ///
    /// If the leader is an `nsenter`, only the program behind it is killed: `nsenter` then reaps the program and ends
    /// the same way. If `nsenter` died first, the program would be left to the host's first process, which may never
    /// reap it (in many containers it does not). A namespace cannot end before its last process is reaped.
    ///
    /// Use it on the pid of what was started from `Namespace.operatorCommand`, then wait for that pid.
    package static func kill(_ processID: Int32) {
        if let program = HostProcesses.children(of: processID).first, HostProcesses.isEntrance(processID) {
            send(SIGKILL, to: program)
            // `nsenter` stops when its program is stopped, and reaps nothing until it goes on.
            send(SIGCONT, to: processID)
        } else {
            send(SIGKILL, to: -processID)
            // The process may not lead a group yet.
            send(SIGKILL, to: processID)
        }
    }

    /// Whether the group that a process led is empty.
    static func leadsNobody(_ processID: Int32) -> Bool { !send(0, to: -processID) && errno == ESRCH }

    /// Sends a signal and returns whether there was a process to take it; signal 0 only checks that.
    @discardableResult
    static func send(_ signal: Int32, to target: Int32) -> Bool {
        #if canImport(Glibc)
            Glibc.kill(target, signal) == 0
        #else
            Darwin.kill(target, signal) == 0
        #endif
    }
}

/// The process group of one running command, so that it can be killed when its task is cancelled.
final class RunningGroup: Sendable {
    private struct State {
        var leader: Int32?
        var doomed = false
    }

    private let state = Mutex(State())

    /// Notes the leader's pid, and kills it at once if ``kill()`` was called earlier.
    func began(_ leader: Int32) {
        state.withLock { state in
            state.leader = leader
            if state.doomed { ProcessLeader.kill(leader) }
        }
    }

    /// Kills the leader, now or as soon as there is one.
    func kill() {
        state.withLock { state in
            state.doomed = true
            if let leader = state.leader { ProcessLeader.kill(leader) }
        }
    }

    /// Notes the leader's end; if `kill()` was called, what the leader left in its group is killed too.
    ///
    /// The kernel does not reuse the group's number while any process is left in the group.
    func ended() {
        state.withLock { state in
            if state.doomed, let leader = state.leader { ProcessLeader.send(SIGKILL, to: -leader) }
            state.leader = nil
        }
    }
}
