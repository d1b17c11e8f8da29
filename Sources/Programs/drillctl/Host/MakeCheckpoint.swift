import ArgumentParser
import DrillEngine
import Foundation
import Machines

/// Builds the checkpoint if it is not in the cache.
struct MakeCheckpoint: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "checkpoint",
        abstract: "Build the lab's checkpoint, if it does not exist yet.",
        discussion: """
            The checkpoint is a snapshot of the healthy lab. Every drill starts from it. It is rebuilt when \
            a play changes, and reused when nothing changed. Prints the digests of its inputs.

            Example:
              $ drillctl checkpoint
            """)

    @OptionGroup var choice: ProfileChoice

    func run() async throws {
        var environment = try choice.environment()
        environment.savesDeployment = false
        let description = try await Interrupt.guarding("the checkpoint being built") { [environment] in
            try await Supervisor.prepare(environment).checkpoint.description
        }
        let facts = [
            ["taken", description.taken.formatted(.iso8601)],
            ["provider", "\(description.provider), \(description.strength.rawValue)"],
        ]
        print(
            Table.columns(
                facts + description.digests.sorted(by: { $0.key < $1.key }).map { [$0.key, $0.value] }))
    }
}
