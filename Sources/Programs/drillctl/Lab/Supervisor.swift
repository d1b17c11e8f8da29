import Boundary
import DrillEngine
import DrillLab
import Foundation
import Machines

/// What a supervisor reports to the process that started it, as lines of JSON on its standard output.
enum SupervisorReport: Codable, Sendable {
    /// A progress message for the user.
    case says(String)
    /// A detail of a build, which is only for the log.
    case logs(String)
    /// The sandbox is healthy.
    case ready(LabUp)
    /// The lab did not come up, and why.
    case failed(String)
    /// The checkpoint is in the cache, which is all that was asked for.
    case built
    /// The lab did not come up, and its machines are kept: the lines that say why, and what can be done now.
    case kept([String])
    /// The build cannot resume on the kept machines, because this part of the profile has changed.
    case outdated(String)
}

/// A bring-up has failed, and its machines are kept.
struct BringUpFailure: Error, CustomStringConvertible {
    /// The reason for the failure, and what the user can do now.
    let lines: [String]

    var description: String { lines.joined(separator: "\n") }
}

/// A healthy sandbox, as its supervisor reports it.
struct LabUp: Codable, Sendable {
    var id: String
    var profile: String
    /// The machines' addresses, by name.
    var machines: [String: String]
    /// Seconds from the start of the restore until the lab was verified healthy.
    var seconds: Double

    /// A sandbox that is healthy now.
    init(_ sandbox: Sandbox, profile: String, since start: ContinuousClock.Instant) {
        id = sandbox.id
        self.profile = profile
        seconds = (.now - start) / .seconds(1)
        machines = Dictionary(uniqueKeysWithValues: sandbox.plan.machines.map { ($0.name, $0.address) })
    }
}

/// Starts and ends the process that owns the sandbox of `drillctl up`, or of a build that is kept if it fails.
enum Supervisor {
    /// The message after a teardown: what remains of this process's sandboxes, or else a hint to run `drillctl list`.
    static var leftovers: String {
        OpenSandboxes.leftovers ?? "'drillctl list' shows whether a sandbox remains"
    }

    /// Appends a digest of this project to the name of a lock or log, because all projects share the sandboxes' folder.
    private static func own(_ name: String) -> String {
        var key = CacheKey()
        key.add("project", string: SandboxRoll.currentProject ?? "")
        return "\(name)-\(key.digest.prefix(8))"
    }

    /// Runs `body`, which brings a lab up, unless another command of this project is doing so.
    ///
    /// A lab that waits for its checkpoint or for a slot is not listed yet, so without a lock each command would start one.
    ///
    /// - Throws: ``DrillError`` if another command is bringing a lab up.
    static func alone(in runs: RunFolders, _ body: () async throws -> Void) async throws {
        guard try await runs.alone(own("up"), body) != nil else {
            throw DrillError(
                "another `drillctl up`, `watch` or `restore` is bringing a lab up",
                next: "wait for it, or end it with Ctrl-C in its terminal")
        }
    }

    /// Like `DrillEnvironment.prepare()`, but a supervisor builds, so a failed build's machines outlive this command.
    ///
    /// - Throws: ``BringUpFailure`` if the build failed and its machines are kept.
    static func prepare(_ environment: DrillEnvironment) async throws -> DrillFixture {
        guard Keeping.isWanted(for: environment) else { return try await environment.prepare() }
        let build = BuildKeeper.Elsewhere { builder in
            try await endKeptLab(of: environment)
            let log = "\(environment.runs.root)/\(own("build")).log"
            let report = try await run(
                ["--only-build"], for: environment, log: log, say: builder.progress.note,
                detail: builder.progress.log)
            if case .failed(let why) = report { throw DrillError(why) }
        }
        let fixture = try await BuildKeeper.$elsewhere.withValue(build) { try await environment.prepare() }
        // After an edit is undone, the checkpoint is in the cache and no build runs, so end the kept lab here too.
        try await endKeptLab(of: environment)
        return fixture
    }

    private static func endKeptLab(of environment: DrillEnvironment) async throws {
        guard let old = SandboxRoll(runs: environment.runs).keptLab(of: environment.profile) else { return }
        try await end(old)
        environment.say("\(old.id) was stopped, because a checkpoint must be built from blank machines")
    }

    /// Starts a supervisor and waits until its sandbox is healthy, printing the supervisor's messages meanwhile.
    ///
    /// If the wait is cancelled, the supervisor ends, and with it the sandbox.
    ///
    /// - Throws: ``DrillError`` with the supervisor's last message and the path of its log.
    static func start(_ environment: DrillEnvironment) async throws -> LabUp {
        let log = "\(environment.runs.root)/\(own("up")).log"
        switch try await run([], for: environment, log: log, say: tell) {
        case .ready(let lab): return lab
        case .failed(let why): throw DrillError("the lab did not come up", lastSeen: why, next: "see \(log)")
        case let other: throw DrillError("the lab did not come up", lastSeen: "\(other)", next: "see \(log)")
        }
    }

    /// Starts a supervisor, passes its progress to `say` and `detail`, and returns its first other report.
    private static func run(
        _ options: [String], for environment: DrillEnvironment, log: String,
        say: @escaping @Sendable (String) -> Void, detail: @escaping @Sendable (String) -> Void = { _ in }
    ) async throws -> SupervisorReport {
        let process = try DetachedProcess.start(environment.argumentsOfSupervisor + options, log: log)
        // Wait in a separate task, which still sees the supervisor end if the calling task is cancelled.
        let waiting = Task { try await outcome(of: process, log: log, say: say, detail: detail) }
        return try await withTaskCancellationHandler {
            try await waiting.value
        } onCancel: {
            kill(process.pid, SIGTERM)
        }
    }

    private static func outcome(
        of process: DetachedProcess, log: String, say: (String) -> Void, detail: (String) -> Void
    ) async throws
        -> SupervisorReport
    {
        var last: String?
        for await line in process.lines {
            switch try? JSONDecoder().decode(SupervisorReport.self, from: Data(line.utf8)) {
            case .says(let words):
                say(words)
                last = words
            case .logs(let words):
                detail(words)
            case .kept(let lines):
                throw BringUpFailure(lines: lines)
            case let report?:
                return report
            case nil:
                last = line
            }
        }
        throw DrillError("the lab's supervisor ended early", lastSeen: last, next: "see \(log)")
    }

    /// Ends a sandbox through the process that owns it, and waits until its folder is gone.
    ///
    /// - Throws: ``DrillError`` if its owner is dead or not a supervisor, or ``WaitError`` if it does not end.
    static func end(_ entry: SandboxRoll.Entry) async throws {
        guard entry.isOwned, let record = entry.record, record.owner.isAlive else {
            throw DrillError("the process that owns \(entry.id) has died", next: "run `drillctl reap`")
        }
        guard entry.isLab else {
            throw DrillError(
                "\(entry.id) is not a lab of `drillctl up`",
                lastSeen: "pid \(record.owner.pid) owns it: \(record.purpose)",
                next: entry.isKept ? "delete it with `drillctl release \(entry.id)`" : "stop that run")
        }
        kill(record.owner.pid, SIGTERM)
        let folder = entry.folder
        try await eventually("\(entry.id) (pid \(record.owner.pid)) ends", within: .seconds(60)) {
            // Read before the folder is checked: the supervisor removes its folder first and ends after that.
            let isAlive = record.owner.isAlive
            guard FileManager.default.fileExists(atPath: folder) else { return () }
            guard isAlive else {
                throw Hopeless("its supervisor ended and left \(folder); run `drillctl reap`")
            }
            throw DrillError("\(folder) is still there")
        }
    }
}
