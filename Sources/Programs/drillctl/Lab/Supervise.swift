import Apply
import ArgumentParser
import Boundary
import DrillEngine
import DrillLab
import DrillManifest
import Evidence
import Foundation
import Machines

/// The hidden command that `up` starts as a supervisor: it owns one sandbox until it is told to end.
struct Supervise: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Keep one sandbox running until SIGTERM. Started by `drillctl up`.", shouldDisplay: false)

    @OptionGroup var choice: ProfileChoice
    @Flag(help: "Build the checkpoint, and keep its sandbox only if that fails.") var onlyBuild = false
    @Option(help: "Keep a spare lab for drills, for the next base, or for the base with this commit.")
    var spare: String?
    @Option(help: "The project in the snapshot of the run that needs the checkpoint.") var snapshot: String?

    private func settings() throws -> Settings {
        var settings = choice.settings
        settings.project = try snapshot.map { Checkout(path: try Snapshot.adopt($0)) }
        return settings
    }

    func run() async throws {
        if let spare { return try await keep(SpareLab(argument: spare)) }
        let onlyBuild = onlyBuild
        do {
            let settings = try settings()
            try await Interrupt.guarding("the lab") { try await Self.own(settings, onlyBuild: onlyBuild) }
        } catch let code as ExitCode {
            throw code
        } catch {
            Self.report(.failed("\(error)"))
            throw error
        }
    }

    private func keep(_ lab: SpareLab) async throws {
        let project = try DrillEnvironment(settings: settings(), say: tell)
        try await Interrupt.guarding("the spare lab") {
            let keeper = try SpareKeeper(of: project)
            defer { keeper.withdraw() }
            let caller = ProcessIdentity(of: getppid())
            // The caller waits for this, and then leaves its own snapshot behind.
            Self.leaveCaller()
            async let _ = {
                await caller?.waitUntilEnded()
                return TemporaryFolder.removeLeftovers()
            }()
            try await keeper.keep(lab, of: project)
        }
    }

    /// Brings a sandbox up, and keeps it until this task is cancelled or its namespace ends.
    private static func own(_ settings: Settings, onlyBuild: Bool) async throws {
        let environment = try DrillEnvironment(settings: settings) { report(.says($0)) }
        let keeper = Keeping.isWanted(for: environment) ? BuildKeeper() : nil
        let sandbox: Sandbox?
        do {
            sandbox = try await BuildKeeper.$current.withValue(keeper) {
                try await bringUp(environment, onlyBuild: onlyBuild)
            }
        } catch let failure {
            guard let kept = keeper?.kept else { throw failure }
            return try await kept.sandbox.closing { _ in
                guard let lab = FailedBuild(kept) else { throw failure }
                // Whoever enters the lab to find the cause works on his own files, and not on a snapshot.
                let own = try? DrillEnvironment(profile: settings.profile, provider: settings.provider)
                let keeping = try Keeping(lab, of: own ?? environment)
                report(keeping.report(of: failure))
                leaveCaller()
                await keeping.serve()
            }
        }
        guard let sandbox else { return }
        leaveCaller()
        await sandbox.namespace.waitUntilClosed()
        if !Task.isCancelled { tell("the namespace of \(sandbox.id) ended unexpectedly") }
        await sandbox.close()
        tell("\(sandbox.id) is gone")
    }

    /// Builds the checkpoint, or restores a sandbox from it, and reports that.
    private static func bringUp(_ environment: DrillEnvironment, onlyBuild: Bool) async throws -> Sandbox? {
        if onlyBuild {
            // A build must not outlive a command that was killed.
            let caller = ProcessIdentity(of: getppid())
            let orphaned = Task {
                await caller?.waitUntilEnded()
                if caller?.isAlive == false, !Task.isCancelled { kill(getpid(), SIGTERM) }
            }
            defer { orphaned.cancel() }
            let progress = BringUp(
                timings: environment.timings, log: { report(.logs($0)) }, say: environment.say)
            _ = try await environment.builder(reportingTo: progress).checkpoint()
            report(.built)
            return nil
        }
        let fixture = try await environment.prepare()
        let start = ContinuousClock.now
        let sandbox = try await fixture.builder.restore(
            fixture.checkpoint, purpose: SandboxRoll.supervised, use: .visit)
        do {
            try WayIn.leave(to: environment.profile.system(in: sandbox))
        } catch {
            await sandbox.close()
            throw error
        }
        let lab = LabUp(sandbox, profile: environment.profile.name, since: start)
        report(.ready(lab))
        tell("\(sandbox.id) is healthy after \(lab.seconds.asTime)")
        return sandbox
    }

    /// Reports to the process that started this one; it is no error if that process has stopped reading.
    private static func report(_ report: SupervisorReport) {
        if case .says(let words) = report { tell(words) }
        signal(SIGPIPE, SIG_IGN)
        try? FileHandle.standardOutput.write(contentsOf: JSONEncoder().encode(report) + Data("\n".utf8))
    }

    /// Closes the pipe to the caller, which has its answer by now.
    private static func leaveCaller() {
        let nowhere = open("/dev/null", O_WRONLY)
        dup2(nowhere, STDOUT_FILENO)
        close(nowhere)
    }
}
