import ArgumentParser
import DrillManifest
import Evidence
import Foundation

/// Prints the verdicts of a run.
struct Verdicts: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Print the verdicts of the latest run.",
        discussion: """
            Reads the evidence that drills left in `evidence/`, or in the folder that DRILL_EVIDENCE names. \
            A case that started but has no readable verdict is unproven. A case that the provider cannot run \
            is listed as not run, and is left out of --json.

            Exits 0 when a case was run and every case that was run passed, 1 otherwise, 2 when there is no \
            such run.

            Examples:
              $ drillctl verdicts
              $ drillctl verdicts --json | jq '.[] | select(.result != "passed")'
              $ DRILL_EVIDENCE=evidence/controls drillctl verdicts
            """)

    @Flag(help: "Print one JSON array.") var json = false
    @Option(
        name: .customLong("run"),
        help: ArgumentHelp("The run to print. By default the latest.", valueName: "name"))
    var name: String?

    /// Where drills leave their evidence.
    static var store: EvidenceStore { .standard(in: (try? Checkout())?.stateFolder) }

    func run() throws {
        let list = try Self.store.verdicts(run: name)
        if json {
            print(try EvidenceJSON.text(list.verdicts))
        } else {
            // The table has colours of its own, and no other escapes.
            Swift.print(list.withLocalOutput.table(color: Output.takesColor), terminator: "")
        }
        let allPassed = list.verdicts.allSatisfy { $0.result == .passed }
        if list.verdicts.isEmpty || !allPassed { throw ExitStatus.no }
    }
}
