package import Boundary
package import DrillLab
import DrillManifest
import Evidence
package import Judges
package import Machines
package import Operator
package import Runbooks

extension Profile {
    package func knowledge(cache: Cache) throws -> CheckedProfile {
        try checked(cache: cache).with(manualSteps: manualSteps(), production: production())
    }
}

extension CheckedProfile {
    package func with(manualSteps: HumanTable, production: ProdAddresses) -> CheckedProfile {
        var profile = self
        profile.playedItems = Set(manualSteps.entries.map(\.item))
        profile.manualActions = Set(ManualAction.allCases.map(\.rawValue))
        profile.addressCheck = { line in Self.complaint(about: line, ifItNames: production) }
        return profile
    }

    private static func complaint(about line: String, ifItNames production: ProdAddresses) -> String? {
        guard let found = production.finding(in: line) else { return nil }
        // `token` is the address as the line spells it. If its usual form differs, the message shows both.
        let resolved = found.token == found.address ? "" : " (\(found.address))"
        return
            "\(found.token) is an address of prod\(resolved); use the machine's name instead, or map the address under `hosts`"
    }
}

/// The problems that were found in the text of a runbook's sections.
///
/// `runbook check`, `validate`, `watch` and every drill use this type, so that they all agree.
package struct RunbookJudgement: Sendable {
    package let sections: [SectionFinding]
    /// Sentences that name the checks which could not be made.
    package let notChecked: [String]

    /// Checks a whole runbook, or only the parts that the given cases run.
    ///
    /// - Parameter rows: The profile's rows of the map; nil if there is no map.
    package init(
        of runbook: Runbook, rows: [RecoveryMap.Row]?, profile: CheckedProfile, only cases: [DrillCase]? = nil
    ) async throws {
        let caseNames = cases.map(Self.caseNamesByDrill)
        let findings = RunbookCheck.findings(runbook: runbook, map: rows, profile: profile, only: caseNames)
        let linted = try await ShellLint.check(findings, variables: profile.variables)
        sections = linted.sections
        let notCheckedWithoutMap =
            rows == nil ? ["titles were not checked: name a RECOVERY_MAP.md with --map"] : []
        notChecked = profile.gaps + notCheckedWithoutMap + linted.notChecked
    }

    /// Groups the names of the cases by drill; a bad-night variant gets the name of its original case.
    private static func caseNamesByDrill(_ cases: [DrillCase]) -> [String: [String]] {
        Dictionary(grouping: cases, by: \.drill).mapValues { drillCases in drillCases.map(\.plain.name) }
    }

    /// The problems that prevent a drill from starting, from all sections that have a drill, without duplicates.
    package var obstacles: [RunbookProblem] { ofDrilledSections(\.reasons) }

    /// The lines of the runbook that a person might follow but that a drill skips, without duplicates.
    ///
    /// An example is a sentence that gives an instruction without a command.
    package var notPlayed: [RunbookProblem] { ofDrilledSections { $0.problems(where: \.isLeftOut) } }

    fileprivate func throwIfAnyObstacle(in runbook: Runbook) throws {
        let obstacles = obstacles
        guard !obstacles.isEmpty else { return }
        let advice =
            "the drill is not started; `drillctl runbook check --suggest` prints the settings that are missing"
        throw RunbookError(
            obstacles + notPlayed + [RunbookProblem(file: runbook.name, line: nil, message: advice)])
    }

    /// Names the lines that are skipped; nil if there are none.
    fileprivate func skippedLines(of runbook: Runbook) -> String? {
        guard !notPlayed.isEmpty else { return nil }
        let lines = notPlayed.compactMap(\.line).map { String($0) }.joined(separator: ", ")
        return "\(runbook.name): not played: line \(lines)"
    }

    private func ofDrilledSections(_ problems: (SectionFinding) -> [RunbookProblem]) -> [RunbookProblem] {
        var listedProblems: Set<RunbookProblem> = []
        let drilledSections = sections.filter { !$0.drills.isEmpty }
        return drilledSections.flatMap(problems).filter { listedProblems.insert($0).inserted }
    }
}

extension DrillEnvironment {
    /// Checks the runbook sections of some cases as `runbook check` does; no lab is needed.
    ///
    /// - Returns: The notes and the doubts to add to the verdicts of these cases.
    /// - Throws: `RunbookError` with the file and line of each problem that prevents a case from starting.
    @discardableResult
    package func judge(_ cases: [DrillCase]) async throws -> (notes: [String], doubts: [Objection]) {
        guard !cases.isEmpty else { return ([], []) }
        let runbook = try profile.runbook()
        let checkedProfile = try profile.knowledge(cache: cache)
        let rows = try RecoveryMap(contentsOf: checkout.recoveryMap).rows(profile: profile.name)
        let judgement = try await RunbookJudgement(
            of: runbook, rows: rows, profile: checkedProfile, only: cases)
        try judgement.throwIfAnyObstacle(in: runbook)

        var notes: [String] = []
        if Self.ignoresLossReport(runbook, for: cases, of: checkedProfile) {
            notes.append("`mustReport: false`: the section was not asked to report the loss")
        }
        guard let skipped = judgement.skippedLines(of: runbook) else { return (notes, []) }
        guard judgement.sections.contains(where: { !$0.drills.isEmpty && $0.isPartial }) else {
            return (notes + ["\(skipped); `drillctl runbook check` says why"], [])
        }
        let next =
            "`drillctl runbook check --suggest` prints the settings with which these lines are run, or left out on purpose."
        return (
            notes,
            [.unproven(.section, Explanation(["the section was drilled only in part", skipped]), next: next)]
        )
    }

    private static func ignoresLossReport(
        _ runbook: Runbook, for cases: [DrillCase], of profile: CheckedProfile
    )
        -> Bool
    {
        let expectsLossReport = cases.contains { drillCase in
            let expectedWords = profile.mustReport[drillCase.drill]?[drillCase.plain.name]
            return expectedWords != nil
        }
        return expectsLossReport && !runbook.mustReport
    }

    /// Returns the plan for running a case, after checking the text of the case's runbook section.
    package func judgedPlan(drill: String, case name: String) async throws -> DrillPlan {
        var plan = try plan(drill: drill, case: name)
        (plan.notes, plan.doubts) = try await judge([DrillCase(drill: plan.drill, name: name)])
        return plan
    }
}
