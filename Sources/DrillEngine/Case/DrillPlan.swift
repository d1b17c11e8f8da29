import Evidence
import Judges
public import Operator
public import Runbooks

/// What one case of a drill needs before anything runs: the section, the budgets and the human.
public struct DrillPlan: Sendable {
    /// The suite's name, as RECOVERY_MAP.md has it.
    public var drill: String
    /// The case's name.
    public var caseName: String
    /// The section of the runbook that recovers the lab.
    public var section: Section
    /// The row of RECOVERY_MAP.md with the budgets.
    public var row: RecoveryMap.Row
    /// SHA-256 of the drill's own sources; nil if they could not be read.
    public var drillSHA256: String?
    /// What `<placeholders>` in the section's blocks stand for.
    public var bindings: [String: String]
    /// What the simulated human does at [HUMAN] items.
    public var human: HumanTable
    /// What the human types instead of a secret, by its name; only tests of wrong secrets set this.
    public var slips: [String: String] = [:]
    /// Called with a line of progress whenever something happens.
    public var say: @Sendable (String) -> Void = { _ in }
    /// How long one step may take before it is cut off.
    public var stepDeadline: Duration
    /// Whether a person recovers the lab by hand, rather than the section.
    public var isByHand = false
    /// How long each part of the lab may take to become healthy after the section has been followed.
    ///
    /// A lab that is not healthy by then has not recovered, whatever is left of the recovery budget.
    public var settling: Duration = .seconds(300)

    /// What was changed to see whether the case notices, such as `without line 12`; such a verdict never counts.
    public var mutation: String?
    /// What is different that night; nil for a plain case.
    var variant: NightVariant?
    /// The only step after which the operator starts over, while a case searches for the break that fails it.
    var onlyBreak: Int?
    /// The case's name in its profile, which a variant or a control does not change.
    let declaredName: String
    /// What the check of the section has to tell the reader of the verdict.
    package var notes: [String] = []
    /// What production would not achieve even if this case passes, one sentence each.
    package var warnings: [String] = []
    /// The folder that gets a recording of the case; nil if none was asked for.
    var recordings: String?

    package init(
        drill: String, caseName: String, section: Section, row: RecoveryMap.Row, bindings: [String: String],
        human: HumanTable, stepDeadline: Duration
    ) {
        self.drill = drill
        self.caseName = caseName
        declaredName = caseName
        self.section = section
        self.row = row
        self.bindings = bindings
        self.human = human
        self.stepDeadline = stepDeadline
    }

    /// How progress names it.
    var title: String { "\(drill) / \(caseName)" + (mutation.map { " [\($0)]" } ?? "") }

    var label: CaseLabel { CaseLabel(drill: drill, name: caseName, title: title, say: say, naming: naming) }

    /// A verdict that says which case it is of, with its section, its row and its budget.
    func naming(_ blank: Verdict) -> Verdict {
        var verdict = blank
        verdict.drill = drill
        verdict.case = caseName
        verdict.section = .init(title: section.title, line: section.line, sha256: section.sha256)
        verdict.mapRowSHA256 = row.sha256
        verdict.mutation = mutation
        verdict.badNight = variant.map(Verdict.BadNight.init)
        verdict.warnings = warnings.isEmpty ? nil : warnings
        if !notes.isEmpty { verdict.notes = notes }
        verdict.drillSHA256 = drillSHA256
        verdict.budgetSeconds = row.recoveryBudget.seconds
        return verdict
    }

    /// A record with what the ruling has to know of this plan.
    func completing(_ blank: CaseRecord) -> CaseRecord {
        var record = blank
        record.section.lines = section.steps.map(\.position)
        record.section.isByHand = isByHand
        record.ledger.budget = row.lossBudget
        return record
    }
}
