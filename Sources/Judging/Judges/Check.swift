import Evidence
import Findings

/// Compares one side of a lab before and after, and makes findings.
///
/// CONTRIBUTING.md shows how to add one.
protocol Check {
    /// Returns nil if no phase has recorded anything for this check.
    init?(_ judged: JudgedCase)

    /// The name under which the verdict lists the check; nil if it is not listed.
    var name: String? { get }
    var findings: [any CaseFinding] { get }
    /// What the list says if all findings let the case pass; nil if nothing was checked.
    var success: String? { get }
    /// The entries of `mayDiffer` that the check has used up before it made its findings, as a survey does for a column.
    var usedEntries: [String] { get }

    /// Adds what was measured and what was left out, none of which affects the result.
    func report(in verdict: inout Verdict)
}

extension Check {
    var name: String? { nil }
    var success: String? { nil }
    var usedEntries: [String] { [] }

    func report(in verdict: inout Verdict) {}
}

/// A check, with the fate of each of its findings.
struct CheckResult {
    typealias Weighed = (finding: any CaseFinding, fate: Fate)

    let check: any Check
    let findings: [Weighed]
    /// The findings that keep the case from passing, in groups that share an explanation.
    let complaints: [Complaint]

    init(_ check: any Check, of judged: JudgedCase) {
        self.init(check, findings: check.findings.map { ($0, judged.fate(of: $0)) }, of: judged)
    }

    private init(_ check: any Check, findings: [Weighed], of judged: JudgedCase) {
        self.check = check
        self.findings = findings
        complaints = findings.filter { !$0.fate.letsPass }.inGroups.map { Complaint(about: $0, in: judged) }
    }

    /// Without the findings that the base may have too, for a case in which it is not asked.
    func withoutUncompared(in judged: JudgedCase) -> CheckResult {
        let compared = findings.filter { $0.fate.letsPass || !$0.finding.awaitsBase }
        return compared.count == findings.count ? self : CheckResult(check, findings: compared, of: judged)
    }

    var usedEntries: [String] { check.usedEntries + findings.flatMap(\.fate.entries) }

    var effects: [Verdict.ChangeReport.Effect] { findings.compactMap(Self.effect) }

    /// The notes on the findings that pass without an entry; a change lists most of them as effects.
    func notes(listingEffects: Bool) -> [String] {
        findings.filter {
            [.inBase, .harmless].contains($0.fate) && !(listingEffects && Self.effect($0) != nil)
        }
        .compactMap(\.finding.note)
    }

    /// A declared finding is listed as such, so that the gate asks for its approval.
    private static func effect(_ weighed: Weighed) -> Verdict.ChangeReport.Effect? {
        let (finding, fate) = weighed
        let kind = fate.isDeclared && !finding.isHarmless ? .declared : finding.listedAs
        guard let kind, let detail = finding.detail, fate != .inBase else { return nil }
        return .init(kind, finding.subject, detail)
    }
}

extension [CheckResult.Weighed] {
    /// Joins the findings of one type, aspect and fate, and keeps their order.
    var inGroups: [Self] {
        func areAlike(_ one: Element, _ other: Element) -> Bool {
            let first = one.finding
            let second = other.finding
            return type(of: first) == type(of: second) && one.fate == other.fate
                && first.aspect == second.aspect
                && first.isAfterBoot == second.isAfterBoot && first.isCertain == second.isCertain
        }
        return reduce(into: []) { groups, next in
            guard let index = groups.firstIndex(where: { areAlike($0[0], next) }) else {
                return groups.append([next])
            }
            groups[index].append(next)
        }
    }
}
