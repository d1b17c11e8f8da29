import Apply
import DrillEngine
import DrillLab
import DrillManifest
import Foundation
import Machines

/// Builds the changed lab in the background, so that it is in the cache when the next change needs it as its base.
///
/// Another process builds it from the run's snapshot, so the build continues after the verdict and during new edits.
actor NextBase {
    private let environment: DrillEnvironment
    private var process: DetachedProcess?

    init(of environment: DrillEnvironment) { self.environment = environment }

    /// Starts the build; a failure to start is ignored, since the build only saves time.
    func start() {
        guard process == nil else { return }
        process = try? DetachedProcess.start(
            Supervise.arguments(for: environment) + ["--next-base"],
            log: "\(environment.runs.root)/next-base.log")
    }

    /// Lets the build go on after this command has ended, unless the cache has that lab already.
    func leave() async {
        let silent = BringUp(timings: environment.timings) { _ in }
        guard (try? await environment.builder(reportingTo: silent).hasCheckpoint()) == false else { return }
        start()
        guard let process else { return }
        // Wait until the build has copied the snapshot, which ends with this command.
        for await _ in process.lines { break }
        environment.say(
            "process \(process.pid) builds the lab with this change, as the base of your next one")
    }

    /// Ends the build, and waits until its sandbox is gone.
    func stop() async {
        guard let process = process.take() else { return }
        kill(process.pid, SIGTERM)
        await Task { for await _ in process.lines {} }.value
    }

    /// Builds the checkpoint; this runs in the background process, once that has its own snapshot.
    static func build(_ environment: DrillEnvironment) async throws {
        // `leave()` waits for this line.
        answer("the project is copied")
        // Lower the priority, so that the lab being judged goes first. With autogroups, the session has one too.
        setpriority(__priority_which_t(PRIO_PGRP.rawValue), 0, 10)
        try? "10".write(toFile: "/proc/self/autogroup", atomically: false, encoding: .utf8)
        _ = try await environment.builder().checkpoint()
    }
}
