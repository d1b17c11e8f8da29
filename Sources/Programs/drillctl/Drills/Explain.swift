import ArgumentParser
import DrillEngine
import DrillLab
import DrillManifest
import DrillRunner
import Foundation
import Operator
import Runbooks

/// Explains what a drill does, from its own declarations.
struct Explain: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Explain what a drill does.",
        discussion: """
            Starts no machine. Reads the drill's definition and prints its faults, how each is confirmed, \
            the steps of its runbook section, its budgets, and what would make it fail. Without a name it \
            lists the drills.

            Example:
              $ drillctl explain NodeKill
            """)

    @Argument(help: "The drill's name.") var drill: String?
    @OptionGroup var choice: ProfileChoice
    /// For make: lists the drills that have one of these cases, or all of the profile.
    @Option(help: .hidden) var cases: String?
    /// For drill.sh: lists the drills that FILTER, CASES and STALE choose, given the tests' names on standard input.
    @Flag(help: .private) var chosenByMake = false

    func run() throws {
        let profile = try choice.load()
        let project = try Checkout().project(ofProfile: profile.name)
        if chosenByMake {
            let selection = try Selection(
                ofMake: .current, for: profile, in: project, tests: Array(AnyIterator { readLine() }))
            return print(try selection.choose(from: profile, in: project).names.joined(separator: ";"))
        }
        if let cases {
            return print(try CaseSelection.drills(of: profile, having: cases).joined(separator: "\n"))
        }
        let gates = profile.gates.map { [$0.name, "fidelity gate: \($0.summary)"] }
        guard let drill else {
            return print(Table.columns(profile.drills.map { [$0.name, $0.breaks] } + gates))
        }
        if let gate = gates.first(where: { $0[0].lowercased() == drill.lowercased() }) {
            return print(
                "\(gate[0]) is a \(gate[1]). It breaks nothing; docs/reference/fidelity-gates.md says what it checks."
            )
        }
        let definition = try profile.drill(named: drill)
        let row = try RecoveryMap(contentsOf: project.recoveryMap).row(
            profile: profile.name, drill: definition.name)
        let section = try profile.runbook().section(titled: row.section, drill: row.drill, case: nil)
        print(Self.text(definition, section, row, human: try profile.manualSteps()), terminator: "")
    }

    /// The whole explanation; every line of it comes from the profile, the runbook, the map or the human's table.
    static func text(
        _ drill: DrillDefinition, _ section: Section, _ row: RecoveryMap.Row, human: HumanTable
    ) -> String {
        // A manual step's minutes count once, however many blocks it has. The same step on two lines counts twice.
        let items = Dictionary(section.steps.filter { $0.role == .human }.map { ($0.line, $0.item) }) { $1 }
        let minutes = items.values.compactMap { human.entry(for: $0)?.minutes }.reduce(0, +)
        var lines = [
            "\(drill.name): \(row.section)", "",
            "breaks    \(drill.breaks)",
            "fails if  \(drill.fails)",
            "recovers  \(section.file):\(section.line), \(section.steps.count) steps; manual steps "
                + "take \(tenths(minutes)) min",
            "budget    recovery \(row.recoveryBudget.text), loss \(row.lossBudget.text)",
            "", "cases, each from a freshly restored lab:",
        ]
        for one in drill.cases { lines += ["  \(one.name)"] + one.details.map { "    \($0)" } }
        lines += ["", "the section, exactly as written:"]
        for step in section.steps {
            let action = human.entry(for: step.item)?.action.map { " (\($0.rawValue))" } ?? ""
            lines.append("  \(step.position)  \(step.item)\(action)")
        }
        lines += [
            "", "the phases of each case:",
            "  healthy, clients writing > fault > fault seen from elsewhere > the section > healthy again, "
                + "redundancy included > every write read back > verdict",
        ]
        return lines.joined(separator: "\n") + "\n"
    }
}
