import ArgumentParser
import DrillEngine
import DrillLab
import Evidence
import Machines
import Watch

/// Resets the lab that `up` or `watch` started to its checkpoint.
struct Restore: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Reset the running lab to its checkpoint.",
        discussion: """
            Replaces the sandbox of `drillctl up` with a fresh one from the same checkpoint. All changes to \
            the old sandbox are lost. The new one has a different id. If plays were edited, a new checkpoint \
            is built, which takes minutes; the old lab stays up meanwhile if the host has room for both.

            The lab of `drillctl watch` goes back to the checkpoint that it started with, even if files were \
            edited since. The command lists the edits that the lab then lacks.

            Example:
              $ drillctl ssh pi1 sudo rm -rf /var/lib/etcd
              $ drillctl restore
            """)

    @Option(help: ArgumentHelp("The lab to reset, if several are up.", valueName: "id"))
    var sandbox: String?

    func run() async throws {
        let runs = try RunFolders.open()
        try await Supervisor.alone(in: runs) { try await restore(in: runs) }
    }

    private func restore(in runs: RunFolders) async throws {
        let old = try Down.choose(sandbox, in: SandboxRoll(runs: runs))
        if !old.isOfThisProject, let project = old.record?.project {
            throw DrillError("\(old.id) is the lab of another project", next: "restore it in \(project)")
        }
        if old.isWatched { return try await restoreWatched(old) }
        let environment = try DrillEnvironment(
            profile: old.record?.profile, provider: old.wayIn?.provider)
        let clock = ContinuousClock()
        let start = clock.now
        let lab = try await Interrupt.guarding("the restore", leftovers: Supervisor.leftovers) {
            let builder = try await environment.builder()
            let waiting = try await builder.waiting()
            guard waiting == 0 else {
                throw DrillError(
                    "\(old.id) was not restored: a new lab would wait behind drills, perhaps for hours",
                    lastSeen: "\(waiting) in the queue",
                    next: "restore when they have ended, or queue now: `drillctl down`, then `drillctl up`")
            }
            // Builds a missing checkpoint first, so that the old lab is still up if a play fails. Where the host has no room
            // for two labs, the build would wait for the old one for ever.
            let obstacle = try await builder.obstacle()
            if obstacle == nil { _ = try await builder.checkpoint() }
            try await Supervisor.end(old)
            tell(
                "\(old.id) is gone\(obstacle.map { "; there was no room for another beside it: \($0)" } ?? "")"
            )
            return try await Supervisor.start(environment)
        }
        print(
            "\(old.id) is restored as \(lab.id): healthy \(lab.seconds.asTime) after the "
                + "checkpoint, \(start.duration(to: clock.now).asTime) in all")
    }

    private func restoreWatched(_ old: SandboxRoll.Entry) async throws {
        // The timeout is long, because emulated machines take minutes to restore.
        let reply = try await RestoreRequest.send(old.id, to: old, within: .seconds(1800))
        print("\(old.id) is restored as \(reply.id): healthy \(reply.seconds.asTime) after the checkpoint")
        print(reply.consequence)
    }
}
