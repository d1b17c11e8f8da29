import Basics
import DrillEngine
import Evidence
import Judges
import Provisioning
import Surveys

/// Decides whether a change is to blame for a failure, or the lab lacks something that only production has.
///
/// The lab cannot tell a secret from a misspelt name. So such a change is unproven, and never passes.
struct ChangeBlame {
    /// The texts of the changed files before and after the change.
    let oldTexts: [String]
    let newTexts: [String]
    /// The lab before the change.
    let base: LabSurvey?
    let offeredPackages: [String]

    func objection(to failure: ChangeFailure) -> Objection {
        let facts = failure.facts
        if let file = fileOfProduction(in: failure.fullText) {
            return .unproven(
                .check, Explanation(["the lab does not have the file \(file)"] + facts),
                next: "If production has this file, write a stand-in with a `run` step before the plays, "
                    + "under `provision` in the manifest.")
        }
        if failure.lacksOperator {
            return .unproven(.check, Explanation(facts), next: "Add that line, and apply the change again.")
        }
        guard failure.isOfAStep, let lack = TaskObstacle(shownBy: failure.error) else {
            return .failed(.check, Explanation(facts), after: failure.wait)
        }
        if lack == .variable, let name = failure.error.firstMatch(of: /'(\w+)' is undefined/)?.1 {
            return objection(toUndefined: String(name), facts: facts)
        }
        if lack == .debianPackage, let name = unknownPackage(in: failure.error) {
            return .failed(.check, Explanation(["Debian cannot install the package \(name)"] + facts))
        }
        // A change causes these as often as a sandbox does, for example by replacing an authority.
        guard ![.program, .sshKey, .authority].contains(lack) else {
            return .failed(.check, Explanation(facts, next: "Correct the change, or \(lack.remedy)."))
        }
        return .unproven(.check, Explanation(facts), next: lack.remedy)
    }

    private func objection(toUndefined variable: String, facts: [String]) -> Objection {
        func defines(_ text: String) -> Bool {
            text.matches(of: /(?m)(?:^|[\s{,])(\w+)[ \t]*[:=]/).contains { $0.1 == variable }
        }
        if oldTexts.contains(where: defines), !newTexts.contains(where: defines) {
            return .failed(
                .check,
                Explanation(["the change removes the variable `\(variable)`, which is still used"] + facts))
        }
        return .unproven(
            .check, Explanation(["the lab has no value for the variable `\(variable)`"] + facts),
            next: "If production has a value for `\(variable)`, put a stand-in into a file, "
                + "and name that file under `vars` of the `ansible` step in the manifest.")
    }

    /// A package that apt has not found, although the lab was built to offer it.
    private func unknownPackage(in error: String) -> String? {
        let name = error.firstMatch(of: /(?:No package matching '|Unable to locate package )([\w+.-]+)/)?.1
        return offeredPackages.first { $0[...] == name }
    }

    /// A file that an error reports as missing, which the change names and which the base has not had either.
    private func fileOfProduction(in errors: String) -> String? {
        let inBase = Set(base?.items.map(\.path) ?? [])
        let lines = errors.split(whereSeparator: \.isNewline).filter { line in
            line.contains(/(?i)no such file|does not exist|not found|could not find or access/)
        }
        let paths = lines.flatMap { $0.matches(of: /(?:[\w@.-]*\/)+[\w@.-]*\w/) }.map { String($0.0) }
        return paths.last { path in
            !inBase.contains(path) && newTexts.contains { $0.contains(path) }
                && !oldTexts.contains { $0.contains(path) }
        }
    }
}
