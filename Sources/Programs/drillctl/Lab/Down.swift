import ArgumentParser
import Basics
import DrillEngine
import Machines

/// Ends the lab that `up` or `watch` started.
struct Down: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Stop and delete the running lab.",
        discussion: """
            Stops the lab of `drillctl up` or `drillctl watch`, and waits until its machines, namespace and \
            folder are gone. The checkpoint is kept. It also stops the spare labs, and the machines of a \
            failed build. To stop another project's lab, give its id.

            Example:
              $ drillctl down
            """)

    @Argument(help: "The lab to stop, if several are up.") var id: String?
    @Flag(help: "Stop every lab of this project.") var all = false

    func validate() throws {
        if all, id != nil { throw ValidationError("Name one lab or give --all, not both.") }
    }

    func run() async throws {
        let runs = try RunFolders.open()
        let roll = SandboxRoll(runs: runs)
        let owner = try id.map { try roll.entry($0).record?.owner }
        let keepers = SpareKeeper.all(in: runs).filter { id == nil || $0.process == owner }
        for keeper in keepers { keeper.dismiss() }
        for keeper in keepers { await keeper.process.waitUntilEnded() }
        if !keepers.isEmpty {
            print("the spare lab is down")
            if id != nil || roll.labs.isEmpty { return }
        }
        let labs = all ? roll.labs : [try Self.choose(id, in: roll)]
        if labs.isEmpty { print("no lab is up") }
        var problem: (any Error)?
        for lab in labs {
            do {
                try await Supervisor.end(lab)
                print("\(lab.id) is down")
            } catch {
                // An error with one lab does not keep the others from being ended.
                if let problem { tell("error: \(problem)") }
                problem = error
            }
        }
        if let problem { throw problem }
    }

    /// The lab with this id, or without an id the only one of this project.
    static func choose(_ id: String?, in roll: SandboxRoll) throws -> SandboxRoll.Entry {
        if let id { return try roll.entry(id) }
        guard let only = roll.labs.first else {
            let dead = roll.entries.contains { !$0.isOwned }
            throw DrillError(
                "no lab is up",
                next: dead ? "`drillctl reap` cleans up after crashed labs" : "run `drillctl up`")
        }
        guard roll.labs.count == 1 else {
            throw DrillError(
                "several labs are up", lastSeen: roll.labs.map(\.id).joined(separator: ", "), next: "name one"
            )
        }
        return only
    }
}
