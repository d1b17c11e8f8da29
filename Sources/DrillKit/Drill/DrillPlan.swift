import Evidence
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
    /// How long each part of the lab may take to become whole after the section has been followed.
    ///
    /// A lab that is not whole by then has not recovered, whatever is left of the recovery budget.
    public var settling: Duration = .seconds(300)

    /// A verdict that says which case it is of, with its section, its row and its budget.
    func naming(_ blank: Verdict) -> Verdict {
        var verdict = blank
        verdict.drill = drill
        verdict.case = caseName
        verdict.section = .init(title: section.title, line: section.line, sha256: section.sha256)
        verdict.mapRowSHA256 = row.sha256
        verdict.drillSHA256 = drillSHA256
        verdict.budgetSeconds = row.recoveryBudget.seconds
        return verdict
    }
}
