import ArgumentParser
import DrillKit

/// Rehearses a change on the lab of its base.
struct Apply: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Apply the working tree's change to the lab of its base, and judge it.",
        discussion: """
            Restores the lab as the base has it, starts its clients, and applies the files that differ the \
            way production would: `changes` in profile.yml says how, and otherwise the plays run again. The \
            change passes if the lab is healthy afterwards, no store was down for longer than is allowed, \
            and no acknowledged write is gone. docs/changes.md has the details.

            In a clone that the profile seeds, it applies that clone's change.

            The gate counts the verdict if everything was committed, and the base was the gate's.

            Exits 0 when the change passed, 1 when it did not, 2 when it could not be applied.

            Examples:
              $ drillctl apply                      what is not committed yet
              $ drillctl apply --base origin/main   the whole branch
            """)

    @Option(help: ArgumentHelp("The revision that production has.", valueName: "rev"))
    var base = "HEAD"
    @OptionGroup var choice: ProfileChoice
    @OptionGroup var output: OutputChoice

    func run() async throws {
        let rehearsal = try Rehearsal(in: choice.environment(), since: base)
        defer { rehearsal.remove() }
        if try await !rehearsal.passes() { throw ExitStatus.no }
    }
}
