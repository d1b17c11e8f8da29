import Foundation

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// SIGTERM and SIGINT as a pipe that all threads can wait for: it is closed when one of the signals comes.
final class StopSignal: Sendable {
    private let ending: Int32

    /// Blocks both signals for every thread that starts later, so it must be called before the first one starts.
    init() {
        var ends: [Int32] = [-1, -1]
        precondition(pipe(&ends) == 0, "a pipe can be made")
        for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
        ending = ends[0]
        let open = ends[1]
        var awaited = sigset_t()
        sigemptyset(&awaited)
        sigaddset(&awaited, SIGTERM)
        sigaddset(&awaited, SIGINT)
        pthread_sigmask(SIG_BLOCK, &awaited, nil)
        let signals = awaited
        let waiter = Thread {
            var awaited = signals
            var signal: Int32 = 0
            while sigwait(&awaited, &signal) != 0 {}
            close(open)
        }
        waiter.start()
    }

    /// Waits for a signal, at most this long; returns true as soon as one has come.
    func comes(within milliseconds: Int) -> Bool {
        Deadline(milliseconds: max(1, milliseconds)).wait(for: ending, Int32(POLLIN))
    }
}
