import ArgumentParser
import DrillKit

/// Rehearses a change on the lab of its base.
struct Apply: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Apply your change to a lab built from its base, and check the result.",
        discussion: """
            Restores the lab of the base revision and starts its clients. Then it applies the working tree's \
            changed files as production would. `changes` in profile.yml says how; by default the plays run \
            again. The change passes if the lab is healthy afterwards, no store was down for longer than is \
            allowed, and no acknowledged write is lost. docs/changes.md has the details.

            In a clone that the profile seeds, it applies that clone's change.

            The gate counts the verdict if everything was committed, and the gate uses the same base.

            Exits 0 when the change passed, 1 when it did not, 2 when it could not be applied.

            Examples:
              $ drillctl apply                      what is not committed yet
              $ drillctl apply --base origin/main   the whole branch
            """)

    @Option(help: ArgumentHelp("The revision that production runs.", valueName: "rev"))
    var base = "HEAD"
    @OptionGroup var choice: ProfileChoice
    @OptionGroup var output: OutputChoice

    func run() async throws {
        let rehearsal = try Rehearsal(in: choice.environment(), since: base)
        defer { rehearsal.remove() }
        if try await !rehearsal.passes() { throw ExitStatus.no }
    }
}
