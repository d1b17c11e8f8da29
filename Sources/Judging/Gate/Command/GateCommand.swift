package import ArgumentParser
import DrillManifest
import Evidence
import Foundation
import Runbooks

/// Decides whether a change may be promoted: `drillctl gate`, and the program `drill-gate`.
package struct GateCommand: ParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "gate",
        abstract: "Decide whether a change is covered by evidence.",
        discussion: """
            Compares HEAD with a base. Prints the change classes that the change touches, the drills that \
            they require, and whether each case has a passed verdict that counts. A verdict counts if it is \
            recent, comes from a clean tree, and used the same runbook section, plays and harness. Its \
            isolation must be proven, and its lab must be able to represent the class and the fault. Rules, \
            policy, map and keys are read from the base. docs/guides/07-gate.md has the details.

            In CI (CI=true, CI=1) only evidence that a trusted key signed counts, and it is read from the \
            branch drill-evidence if there is one.

            Exits 0 when the change is accepted, 1 when it is refused, 2 when the gate cannot decide.

            Examples:
              $ drillctl gate
              $ drillctl gate --base origin/main --class dns --json
            """)

    @Option(
        help: ArgumentHelp(
            "The revision that the change will be merged into. By default the remote's default branch.",
            valueName: "rev"))
    var base: String?
    @Option(
        name: .customLong("class"),
        help: ArgumentHelp(
            "An extra class to require, in addition to those that the change touches.", valueName: "class"))
    var classes: [ChangeClass] = []
    @Option(help: ArgumentHelp("The repository. By default the current one.", valueName: "path"))
    var repository = "."
    @Option(
        help: ArgumentHelp("The evidence folder. By default DRILL_EVIDENCE or evidence/.", valueName: "path"))
    var evidence: String?
    @Option(help: ArgumentHelp("A file with the saved output of `drillctl head`.", valueName: "file"))
    var trustedHead: String?
    @Flag(help: "Count only evidence signed by a trusted key, even outside CI.") var requireSignature = false
    @Option(
        help: ArgumentHelp(
            "The digest that a person approved. Copy it from the gate's refusal, and separate two by a comma.",
            valueName: "sha256"))
    var decided: String?
    @Flag(help: "Print one JSON object.") var json = false
    @Option(help: ArgumentHelp("Write a JUnit report as well.", valueName: "file")) var junit: String?
    /// The commits with which `--run` has begun.
    var pinned: LabRepositories.Commits?

    /// Creates the command; ArgumentParser requires this initializer.
    package init() {}

    package func run() throws { try run {} }

    /// Decides, and calls `beforeRefusal` before it prints anything but an acceptance.
    package func run(beforeRefusal: () -> Void) throws {
        let report = decideAndPrintText(beforeRefusal: beforeRefusal)
        if json { print(try EvidenceJSON.text(report)) }
        if let junit { try writeJUnit(report, to: junit) }
        // The statuses 0 and 1 mean "accepted" and "refused". If the output is lost, the status is 2: "cannot tell".
        if let error = ProgramOutput.flush() {
            Self.printError("the output could not be written: \(String(cString: strerror(error)))")
            throw ExitCode(2)
        }
        switch report.decision {
        case "accept": return
        case "refuse": throw ExitCode(1)
        default: throw ExitCode(2)
        }
    }

    /// `isForRun` is true for `--run` and `--approve`.
    func promotion(isForRun: Bool) throws -> Promotion {
        let request = Promotion.Request(
            repository: repository, base: base, pinned: pinned, evidence: evidence, trustedHead: trustedHead,
            requiresSignature: requireSignature || Settings.current.isCI, decided: decided,
            asked: Set(classes),
            isForRun: isForRun)
        return try Promotion.decide(request)
    }

    /// Prints nothing on standard output if `--json` is given.
    private func decideAndPrintText(beforeRefusal: () -> Void) -> DecisionJSON {
        do {
            let promotion = try promotion(isForRun: false)
            let changed = promotion.lab.changed
            let refusal = promotion.refusal
            let head = try pinned?.head ?? changed.repository.commit("HEAD")
            if refusal != nil { beforeRefusal() }
            if !json {
                print(DecisionText.text(of: promotion.decision, refusal: refusal), terminator: "")
            }
            return DecisionJSON(
                promotion.decision, base: changed.base, head: head, nextSteps: refusal?.steps ?? [])
        } catch {
            beforeRefusal()
            Self.printError("cannot tell: \(error)")
            return DecisionJSON(cannotTell: "\(error)")
        }
    }

    private func writeJUnit(_ report: DecisionJSON, to path: String) throws {
        do {
            try Data(JUnit.text(of: report).utf8).write(to: URL(filePath: path))
        } catch {
            Self.printError("cannot write \(path): \(error.localizedDescription)")
            throw ExitCode(2)
        }
    }

    /// Writes a line to standard error, and ignores write errors, because standard error may be a closed pipe.
    private static func printError(_ line: String) {
        try? FileHandle.standardError.write(contentsOf: Data("gate: \(line.withoutControls)\n".utf8))
    }
}

extension ChangeClass: ExpressibleByArgument {}
