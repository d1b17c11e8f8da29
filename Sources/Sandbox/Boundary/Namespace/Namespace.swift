import Synchronization

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// One sandbox's own user, network, mount, PID, IPC and UTS namespaces, in which everything that speaks IP runs.
///
/// Its only network interfaces are those that the layout's startup script makes, so there is no route out to misuse.
/// Commands run in nested mount and PID namespaces, from which the operator's processes cannot be seen.
///
/// This process holds the write end of a pipe, the lifeline, and a process inside reads from it. When the pipe closes,
/// the namespace's first process exits and the kernel kills everything else inside. That also happens when this process
/// dies by SIGKILL.
package final class Namespace: Sendable {
    /// The layout it was opened with.
    package let layout: NamespaceLayout
    /// The host's pid of the namespace's first process.
    package let processID: Int32
    let lifeline: Lifeline
    let etc: MadeEtc
    private let started = Mutex<[NamespaceProcess]>([])

    private init(layout: NamespaceLayout, lifeline: Lifeline, etc: MadeEtc) {
        self.layout = layout
        self.processID = lifeline.firstProcess
        self.lifeline = lifeline
        self.etc = etc
    }

    deinit { lifeline.drop() }

    /// Makes the namespaces, runs the startup script in them and returns when it has succeeded.
    ///
    /// - Throws: `BoundaryError.hostLacks` with the command that fixes the host, `.prodName` if a name would lead to prod,
    ///   or `.notOpened` with the startup script's last output.
    package static func open(
        _ layout: NamespaceLayout, deadline: Duration = .seconds(120)
    ) async throws -> Namespace {
        try HostRequirements.check()
        for (name, address) in layout.hosts.sorted(by: { $0.key < $1.key }) {
            guard let prod = layout.prod.address(in: address[...]) else { continue }
            throw BoundaryError.prodName(name: name, address: address, prod: prod)
        }
        try HostFiles.makePrivateFolder(layout.statusFolder)
        let etc = try MadeEtc(for: layout)
        let lifeline = try await Lifeline.start(layout, etc: etc, deadline: deadline)
        return Namespace(layout: layout, lifeline: lifeline, etc: etc)
    }

    /// Whether the first process still runs.
    package var isOpen: Bool { lifeline.ending.status == nil }

    /// Waits until the namespace and everything in it is gone, or the waiting task is cancelled.
    package func waitUntilClosed() async { _ = await lifeline.ending.wait() }

    /// Closes the lifeline and waits until the kernel has killed everything inside.
    ///
    /// It works in a cancelled task too, so that a timed-out test can still tear down. After 10 seconds the first process is
    /// killed outright.
    ///
    /// - Returns: Whether all processes are gone; those left after 20 seconds are left to the reaper.
    @discardableResult
    package func close() async -> Bool {
        let started = started.withLock(\.self)
        return await lifeline.cut {
            for process in started { process.thaw() }
            // Somebody may have entered the namespace to look around and pressed Ctrl-Z, which stops their `nsenter`.
            for visitor in HostProcesses.entrances(to: processID) { ProcessLeader.send(SIGCONT, to: visitor) }
        }
    }

    /// Runs a command inside, as root of the namespace, to its end; a non-zero exit is a result.
    ///
    /// - Parameters:
    ///   - environment: Variables on top of `CleanEnvironment`; they are not part of the argument list.
    ///   - deadline: After this the command and its process group are killed.
    ///   - outputLimit: Bytes kept of each of the two streams.
    /// - Throws: `BoundaryError.deadline` with the output so far, `.notStarted`, `.closed`, or
    ///   `CancellationError`.
    package func run(
        _ command: [String], environment: [String: String] = [:], input: [UInt8]? = nil,
        deadline: Duration, outputLimit: Int = 1 << 20
    ) async throws -> CommandResult {
        try checkOpen()
        let result = try await HostCommand.run(
            entering(command), title: command, environment: environment, input: input, deadline: deadline,
            outputLimit: outputLimit, wall: layout.wall)
        if !result.succeeded { try checkOpen() }
        return result
    }

    /// Starts a long-lived process inside, whose output is appended to the host's file `log`.
    ///
    /// It returns once the process exists; wait for what it serves with `eventually`.
    package func start(
        _ command: [String], environment: [String: String] = [:], log: String
    ) async throws -> NamespaceProcess {
        try await start(command.first ?? "", entering(command), environment: environment, log: log)
    }

    /// As ``run(_:environment:input:deadline:outputLimit:)``, but as the supervisor of container machines.
    package func runSupervisor(
        _ command: [String], title: [String], environment: [String: String] = [:], input: [UInt8]? = nil,
        deadline: Duration, outputLimit: Int = 1 << 20
    ) async throws -> CommandResult {
        try checkOpen()
        let result = try await HostCommand.run(
            supervising(command), title: title, environment: environment, input: input, deadline: deadline,
            outputLimit: outputLimit)
        if !result.succeeded { try checkOpen() }
        return result
    }

    /// As ``start(_:environment:log:)``, but as the supervisor of container machines.
    package func startSupervisor(_ command: [String], name: String, log: String) async throws
        -> NamespaceProcess
    {
        try await start(name, supervising(command), environment: [:], log: log)
    }

    private func start(
        _ name: String, _ command: [String], environment: [String: String], log: String
    ) async throws -> NamespaceProcess {
        try checkOpen()
        let process = try await NamespaceProcess.start(
            name: name, command, environment: environment, log: log)
        started.withLock { $0 = $0.filter { $0.exit == nil } + [process] }
        return process
    }

    private func checkOpen() throws {
        guard !isOpen else { return }
        let log = HostFiles.text(layout.statusFolder + "/namespace.log")
        throw BoundaryError.closed(id: layout.id, seen: log.flatMap(LastWords.of) ?? "nothing")
    }
}

extension Namespace {
    /// What another process needs to run commands inside, and to end it.
    ///
    /// The lifeline stays with this process, so the namespace still ends if this process dies.
    package struct Loan: Codable, Sendable {
        fileprivate let first: Int32, place: Int32, outer: Int32
    }

    package var loan: Loan { Loan(first: processID, place: lifeline.place, outer: lifeline.outerProcess) }

    /// The namespace that another process has opened with this layout.
    package convenience init(borrowing loan: Loan, layout: NamespaceLayout) throws {
        let ending = Ending { ProcessLeader.send(0, to: loan.outer) ? nil : 128 + SIGKILL }
        let lifeline = Lifeline(
            firstProcess: loan.first, place: loan.place, outerProcess: loan.outer, ending: ending
        ) { if ending.status == nil { ProcessLeader.send(SIGKILL, to: loan.first) } }
        self.init(layout: layout, lifeline: lifeline, etc: try MadeEtc(for: layout))
    }
}
