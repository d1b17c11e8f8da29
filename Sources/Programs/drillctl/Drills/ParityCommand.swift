import ArgumentParser
import DrillEngine
import DrillLab
import DrillRunner
import Evidence
import Foundation

/// Runs the gate `Parity`, with prod's facts if the operator has them.
struct ParityCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "parity",
        abstract: "Compare what runs in the lab with parity.yml, and with prod's facts.",
        discussion: """
            Restores a sandbox, checks what runs on its machines, and records a verdict for the gate Parity. \
            It never connects to prod: you create the file of prod's facts yourself, with read-only \
            commands. Each fact must match the lab, unless parity.yml declares the difference. \
            docs/reference/fidelity-gates.md has the details.

            Exits 0 when everything matches parity.yml, 1 when it does not, 2 when nothing could be compared.

            Examples:
              $ drillctl parity --profile cluster
              $ drillctl parity --prod prod-facts.yml
            """)

    @Option(
        help: ArgumentHelp(
            "A file of prod's facts, with one line `component: version` for each.", valueName: "file"))
    var prod: String?
    @OptionGroup var choice: ProfileChoice
    @OptionGroup var output: OutputChoice

    func run() async throws {
        // Read the file first, so that a mistake in it shows before the lab is built.
        let facts = try prod.map { try ProdFacts(contentsOf: $0) }
        let environment = try choice.environmentForRun()
        let gate = Parity.gate(of: environment.profile, prod: facts)
        let runner = Runner(Selection.Chosen(gates: [gate]), in: environment)
        let verdict = try await Interrupt.guarding("the run") {
            try await environment.prepare().run(gate, in: runner.run).verdict
        }
        if try !runner.hasPassed() { throw verdict.result == .unproven ? ExitStatus.couldNot : ExitStatus.no }
    }
}
