import ArgumentParser
import DrillKit
import Machines

/// Ends the lab that `up` or `watch` started.
struct Down: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "End the lab that is up.",
        discussion: """
            Tells the supervisor of `drillctl up`, or `drillctl watch`, to end, and waits until its sandbox is \
            gone: machines, namespace and folder. The checkpoint stays. The machines of a failed build are ended \
            in the same way. Another project's lab is ended only if you give its id.

            Example:
              $ drillctl down
            """)

    @Argument(help: "The lab to end, where several are up.") var id: String?
    @Flag(help: "End every lab of this project.") var all = false

    func validate() throws {
        if all, id != nil { throw ValidationError("Name one lab or give --all, not both.") }
    }

    func run() async throws {
        let roll = SandboxRoll(runs: try RunFolders.open())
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
                next: dead ? "`drillctl reap` removes what dead ones left" : "run `drillctl up`")
        }
        guard roll.labs.count == 1 else {
            throw DrillError(
                "several labs are up", lastSeen: roll.labs.map(\.id).joined(separator: ", "), next: "name one"
            )
        }
        return only
    }
}
