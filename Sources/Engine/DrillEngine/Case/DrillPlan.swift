package import Basics
import DrillLab
import DrillManifest
import Evidence
import Judges
package import Machines
package import Operator
import Provisioning
package import Runbooks

/// The inputs of one case of a drill: the section, the budgets and the manual steps.
package struct DrillPlan: Sendable {
    /// The drill's name, as it is written in RECOVERY_MAP.md.
    package var drill: String
    /// The case's name.
    package var caseName: String
    /// The section of the runbook that recovers the lab.
    @Indirect package var section: Section
    /// The row of RECOVERY_MAP.md with the budgets.
    @Indirect package var row: RecoveryMap.Row
    /// SHA-256 of the drill's own sources; nil if they could not be read.
    package var drillSHA256: String?
    /// The actions of the simulated operator at [HUMAN] items.
    package var human: HumanTable
    /// Wrong values that the simulated operator types, by the secret's name; only tests set this.
    package var slips: [String: String] = [:]
    /// Called with a line of progress whenever something happens.
    package var say: @Sendable (String) -> Void = { _ in }
    /// How long one step may take before it is cut off.
    package var stepDeadline: Duration
    /// Whether a person recovers the lab by hand, rather than the section.
    package var isByHand = false
    /// How long each part of the lab may take to become healthy after the section has been followed.
    ///
    /// After this time the recovery has failed, even if its budget is not used up.
    package var settling: Duration = .seconds(300)

    /// How this run has altered the section on purpose, such as `without line 12`; nil if the section is as written.
    ///
    /// The verdict of such a run never counts as evidence for the runbook.
    package var mutation: String?
    /// Nil for an ordinary case.
    var variant: NightVariant?
    /// The only step after which the operator starts the section over; nil unless `BreakSearch` sets it.
    var onlyBreak: Int?
    /// The case's name as the profile declares it; `caseName` may differ, for example in a harder variant of the case.
    let declaredName: String
    /// Remarks from checking the runbook's text before the drill; they are copied to the verdict.
    package var notes: [String] = []
    /// What keeps the case from passing, even if all else is well.
    var doubts: [Objection] = []
    /// The folder in which the case's record is saved as JSON, for this project's own tests; nil if it is not saved.
    var recordings: String?

    package init(
        drill: String, caseName: String, section: Section, row: RecoveryMap.Row,
        human: HumanTable, stepDeadline: Duration
    ) {
        self.drill = drill
        self.caseName = caseName
        declaredName = caseName
        self.section = section
        self.row = row
        self.human = human
        self.stepDeadline = stepDeadline
    }

    var title: String {
        let suffix = mutation.map { " [\($0)]" } ?? ""
        return "\(drill) / \(caseName)" + suffix
    }

    package var label: CaseLabel {
        CaseLabel(drill: drill, name: caseName, title: title, say: say, naming: naming)
    }

    func naming(_ blank: Verdict) -> Verdict {
        var verdict = blank
        verdict.drill = drill
        verdict.case = caseName
        verdict.section = .init(title: section.title, line: section.line, sha256: section.sha256)
        verdict.mapRowSHA256 = row.sha256
        verdict.mutation = mutation
        verdict.badNight = variant.map(Verdict.BadNight.init)

        if !notes.isEmpty { verdict.notes = notes }
        verdict.drillSHA256 = drillSHA256
        verdict.budgetSeconds = row.recoveryBudget.seconds
        return verdict
    }

    func completing(_ blank: CaseRecord) -> CaseRecord {
        var record = blank
        record.section.lines = section.steps.map(\.position)
        record.section.isByHand = isByHand
        record.ledger.budget = row.lossBudget
        if !isByHand { record.doubts += doubts }
        return record
    }
}

extension Profile {
    /// Returns the plan of one case; `row` is the drill's row in RECOVERY_MAP.md, which names the section to follow.
    package func plan(for row: RecoveryMap.Row, case name: String, on provider: any Provider) throws
        -> DrillPlan
    {
        try refuseUnfinished(ofDrills: true)
        let drill = try drill(named: row.drill)
        var plan = DrillPlan(
            drill: drill.name, caseName: name,
            section: try runbook().section(titled: row.section, drill: drill.name, case: name), row: row,
            human: try manualSteps(),
            stepDeadline: manifest.drills.first { $0.name == drill.name }?.stepTimeout ?? manifest.settle)
        plan.drillSHA256 = try digest(drill: drill.name, case: name)
        plan.stepDeadline *= provider.slowdown
        plan.settling = manifest.settle * provider.slowdown

        return plan
    }
}
