import ArgumentParser
import DrillEngine
import Evidence
import Machines

/// Brings the lab up and leaves it to a supervisor.
struct Up: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Start the lab and leave it running.",
        discussion: """
            Restores the lab from its checkpoint and keeps it running in the background until `drillctl \
            down`. The first run on a host builds the checkpoint, which takes minutes and shows its \
            progress. If this project's lab is already up, `up` only reports that.

            If a play fails or the lab does not become healthy, its machines are kept. After an edit, `up` \
            resumes on those machines from the step that failed.

            Example:
              $ drillctl up
              $ drillctl ssh pi1
            """)

    @OptionGroup var choice: ProfileChoice

    func run() async throws {
        let runs = try RunFolders.open()
        try await Supervisor.alone(in: runs) { try await bringUp(in: runs) }
    }

    private func bringUp(in runs: RunFolders) async throws {
        let roll = SandboxRoll(runs: runs)
        let hasKept = roll.labs.contains { $0.keptLab != nil }
        if hasKept, try await resume(in: roll, choice.environment()) { return }
        if let lab = roll.labs.first(where: { $0.keptLab == nil }) { return Self.alreadyUp(lab) }
        let environment = try choice.environment()
        let lab = try await Interrupt.guarding("the bring-up", leftovers: Supervisor.leftovers) {
            _ = try await Supervisor.prepare(environment)
            return try await Supervisor.start(environment)
        }
        Self.introduce(lab, safe: "\(runs.folder(of: lab.id))/safe")
    }

    /// Resumes the build on the profile's kept machines; returns false if there are none, or if they are outdated.
    private func resume(in roll: SandboxRoll, _ environment: DrillEnvironment) async throws -> Bool {
        guard let kept = roll.keptLab(of: environment.profile) else { return false }
        tell("resuming with the machines of \(kept.id)")
        let report = try await ResumeRequest.send(
            environment.provider.name, to: kept, within: .seconds(86_400)
        ) {
            guard case .says(let words) = $0 else { return true }
            tell(words)
            return false
        }
        switch report {
        case .ready(let lab):
            Self.introduce(lab, safe: "\(kept.folder)/safe")
            print(
                "This lab is for writing the profile. `drillctl run` ends it, and builds once more from blank machines."
            )
            return true
        case .kept(let lines):
            throw BringUpFailure(lines: lines)
        case .outdated(let part):
            tell("\(part) has changed, which requires new machines")
            try await Supervisor.end(kept)
            return false
        case let other:
            throw DrillError(
                "\(kept.id) could not be resumed", lastSeen: "\(other)", next: "run `drillctl down`")
        }
    }

    private static func alreadyUp(_ lab: SandboxRoll.Entry) {
        let profile = lab.record?.profile ?? "?"
        guard lab.wayIn != nil else {
            return print("\(lab.id) is already starting (profile \(profile)); see `drillctl list`")
        }
        let owner = lab.isWatched ? ", under `drillctl watch`" : ""
        print("\(lab.id) is already up (profile \(profile)\(owner)); `drillctl restore` resets it")
    }

    /// Prints what is up and how to get in.
    static func introduce(_ lab: LabUp, safe: String) {
        print(
            "\(lab.id) is up: profile \(lab.profile), healthy in \(lab.seconds.asTime)")
        for (name, address) in lab.machines.sorted(by: { $0.key < $1.key }) {
            print("  \(name)  \(address)")
        }
        let first = lab.machines.keys.min() ?? "pi1"
        // The path by which this program was called, since `drillctl` need not be on the PATH.
        let drillctl = CommandLine.arguments[0]
        print(
            """
            get in:    \(drillctl) ssh \(first)
                       \(drillctl) shell
            secrets:   \(safe)
            reset:     \(drillctl) restore
            end:       \(drillctl) down
            """)
    }
}
