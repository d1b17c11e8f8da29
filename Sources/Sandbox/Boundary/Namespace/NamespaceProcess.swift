import Subprocess

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif
#if canImport(System)
    import System
#else
    import SystemPackage
#endif

/// A long-lived process inside a namespace (a machine, a disk server, a forward).
///
/// It ends with `kill`, `terminate`, its namespace, or by itself; dropping this value does not end it.
package final class NamespaceProcess: Sendable {
    /// The program's name, for messages.
    package let name: String
    /// The host's pid of the `nsenter` that leads the process group.
    package let processID: Int32
    private let ending: Ending
    private let log: String

    private init(name: String, processID: Int32, ending: Ending, log: String) {
        self.name = name
        self.processID = processID
        self.ending = ending
        self.log = log
    }

    /// The exit status once it has ended (128 plus the signal's number when a signal ended it), else nil.
    package var exit: Int32? { ending.status }

    /// The last non-empty line of its log, for error messages; `nothing` if the log is empty or gone.
    package var lastWords: String { HostFiles.text(log).flatMap(LastWords.of) ?? "nothing" }

    /// The host's pid of the program itself, below `nsenter`; nil before it has started and after its end.
    package var commandProcessID: Int32? {
        exit == nil ? HostProcesses.children(of: processID).first : nil
    }

    /// Waits for its end and returns the status as in `exit`; nil when the waiting task is cancelled first.
    package func waitForExit() async -> Int32? { await ending.wait() }

    /// Stops the program until ``goOn()`` continues it or it is killed.
    package func freeze() {
        guard let program = commandProcessID else { return }
        ProcessLeader.send(SIGSTOP, to: program)
    }

    /// Continues it after ``freeze()``.
    package func goOn() {
        if let program = commandProcessID { ProcessLeader.send(SIGCONT, to: program) }
        thaw()
    }

    /// Sends SIGCONT to the leading `nsenter`, which stops when its program does and reaps nothing while stopped.
    func thaw() {
        guard exit == nil else { return }
        ProcessLeader.send(SIGCONT, to: processID)
    }

    /// Kills the process and its group, and waits until they are gone.
    ///
    /// It waits even when the calling task is cancelled, so that files, locks and sockets are released when it returns.
    package func kill() async {
        guard exit == nil else { return }
        ProcessLeader.kill(processID)
        // A program that waits for a slow disk dies late. Its `nsenter` must live until then, or nobody may reap it
        // (see `ProcessLeader`); while `nsenter` is stopped, it reaps nothing.
        for _ in 0..<30 {
            if await ending.wait(atMost: .seconds(1)) { break }
            thaw()
        }
        // Processes that it forked may be left in its group. Until they are gone, the group's number is not reused.
        ProcessLeader.send(SIGKILL, to: -processID)
        _ = await ending.wait(atMost: .seconds(30))
        let group = processID
        await Task {
            _ = try? await eventually(
                "its process group has ended", within: .seconds(10), every: .milliseconds(5)
            ) {
                ProcessLeader.leadsNobody(group) ? true : nil
            }
        }.value
    }

    /// Asks with SIGTERM, waits at most `grace`, then kills.
    package func terminate(grace: Duration = .seconds(5)) async {
        guard exit == nil, let program = commandProcessID else { return await kill() }
        ProcessLeader.send(SIGTERM, to: program)
        if await !ending.wait(atMost: grace) { await kill() }
    }

    /// Starts a host command whose two output streams go to the file `log` (appended, mode 0600).
    static func start(
        name: String, _ command: [String], environment: [String: String], log: String
    ) async throws -> NamespaceProcess {
        let descriptor = try HostFiles.openLog(log)
        let ending = Ending()
        let (starts, started) = AsyncStream<Int32>.makeStream()
        let group = RunningGroup()
        let life = Task {
            defer { started.finish() }
            do {
                let result = try await Subprocess.run(
                    HostCommand.configuration(command, environment),
                    // Not `.none`, which would hand the host's own /dev/null to the process inside.
                    input: .string(""),
                    output: .fileDescriptor(descriptor, closeAfterSpawningProcess: true),
                    error: .combinedWithOutput
                ) { execution in
                    group.began(execution.processIdentifier.value)
                    started.yield(execution.processIdentifier.value)
                }
                ending.end(result.terminationStatus.shellStatus)
            } catch {
                ending.end(127)
                throw error
            }
        }
        for await processID in starts {
            return NamespaceProcess(name: name, processID: processID, ending: ending, log: log)
        }
        if Task.isCancelled {
            // The caller gets no value with which to end the process, so it is ended here.
            group.kill()
            _ = await life.result
            throw CancellationError()
        }
        let reason: String
        do {
            try await life.value
            reason = "it never ran"
        } catch { reason = "\(error)" }
        throw BoundaryError.notStarted(command: name, reason: reason)
    }
}

extension NamespaceProcess {
    /// What another process needs to control it.
    package struct Loan: Codable, Sendable {
        fileprivate let name: String, processID: Int32, log: String
        fileprivate var lender = getpid()

        /// Only the parent learns the exit status, so it writes that into this file.
        fileprivate var fileOfStatus: String { "\(log).\(processID).exit" }
    }

    /// Lets another process control it, for as long as this one lives.
    package func lend() -> Loan {
        let loan = Loan(name: name, processID: processID, log: log)
        Task {
            if let status = await ending.wait() { try? HostFiles.write("\(status)", to: loan.fileOfStatus) }
        }
        return loan
    }

    package convenience init(borrowing loan: Loan) {
        let ending = Ending {
            HostFiles.text(loan.fileOfStatus).flatMap { Int32($0) }
                ?? (ProcessLeader.send(0, to: loan.lender) ? nil : 128 + SIGKILL)
        }
        self.init(name: loan.name, processID: loan.processID, ending: ending, log: loan.log)
    }
}
