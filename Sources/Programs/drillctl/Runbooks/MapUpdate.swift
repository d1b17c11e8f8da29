import ArgumentParser
import DrillEngine
import Evidence
import Foundation
import Runbooks

/// Writes the drills' newest results into RECOVERY_MAP.md.
struct MapUpdate: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "update", abstract: "Write the newest verdicts into RECOVERY_MAP.md.",
        discussion: """
            Writes the newest evidence into the last four columns of a row: the section's digest, the \
            verdict, the time and the longest recovery. A row is written once all its cases have ended or \
            one has failed; nothing else changes. Verdicts for the section's current text have priority: if \
            the map has one, it is never replaced by an older verdict or by one for a different text.

            Exits 0 when the map is up to date, 2 when evidence or map cannot be read or written, or a \
            row names no section.

            Example:
              $ drillctl run && drillctl map update
            """)

    func run() throws {
        let check = try MapCommand.check()
        let verdicts = try Self.proven(in: Verdicts.store.root)
        var written: [Int: RecoveryMap.Written] = [:]
        for standing in try check.standings(ofProfile: nil) {
            let row = standing.row
            let outcome = DrillOutcome(
                profile: row.profile, drill: row.drill, cases: row.cases, text: standing.section.sha256,
                in: verdicts)
            guard let outcome else {
                tell(
                    "\(check.map.name):\(row.line): \(row.drill) lacks verdicts for all cases on the "
                        + "same section text; the row was not changed")
                continue
            }
            let since = Self.minute(Self.moment(of: outcome, against: row, in: verdicts))
            guard !standing.outweighs(text: outcome.sectionSHA256, at: since) else {
                tell(
                    "\(check.map.name):\(row.line): \(row.drill) \(standing.reason); the evidence "
                        + "here is older or for a different text")
                continue
            }
            written[row.line] = .init(
                sectionSHA256: outcome.sectionSHA256, verdict: outcome.result.rawValue,
                date: Self.minute(outcome.finished),
                recovery: outcome.recoverySeconds?.asTime)
        }
        let before = String(decoding: try Data(contentsOf: URL(filePath: check.map.path)), as: UTF8.self)
        let after = try check.map.text(before, writing: written)
        if after != before { try Output.write(after, to: check.map.path) }
        let what = after == before ? "nothing to write" : "written"
        answer("\(check.map.name): \(written.count) of \(check.map.rows.count) rows have evidence; \(what)")
    }

    /// The time that decides whether an outcome is newer than the map's verdict.
    ///
    /// This is usually the end of the last case. If the map's verdict came from another host, a case that failed there may
    /// not have run since. So a pass then counts from the end of its first case.
    private static func moment(
        of outcome: DrillOutcome, against row: RecoveryMap.Row, in verdicts: [Verdict]
    ) -> Timestamp {
        let isHere = verdicts.contains {
            $0.sandbox.profile == row.profile && $0.drill == row.drill && $0.finished.map(minute) == row.date
        }
        return isHere || outcome.result == .failed ? outcome.finished : outcome.firstFinished
    }

    /// A time as the map has it, to the minute.
    private static func minute(_ time: Timestamp) -> String { "\(time.description.prefix(16))Z" }

    /// The finished verdicts that had full isolation and whose evidence verifies; none if there is no evidence yet.
    ///
    /// - Throws: `DrillError` if the chain itself is damaged, since an older pass could then hide a newer failure.
    private static func proven(in root: URL) throws -> [Verdict] {
        let trail: EvidenceTrail
        do {
            trail = try EvidenceTrail(verifying: root)
        } catch let error as EvidenceError where error.code == .noTrail {
            return []
        }
        if let damage = trail.problems.first(where: { $0.folder == nil }) {
            throw DrillError(
                "\(damage): a newer failure may be missing, so no verdict here counts",
                next: "drillctl verify")
        }
        let wrong = trail.cases.count { !$0.problems.isEmpty }
        if wrong > 0 {
            tell(
                "evidence of \(wrong) of \(trail.cases.count) cases does not verify and is left out: drillctl verify"
            )
        }
        // Leave out cases that have no end in the chain (`isCutOff`). A case that Ctrl-C stopped does have an end.
        return trail.cases.filter { $0.entry.shelf == .verdicts && $0.problems.isEmpty }.map(\.verdict)
            .filter { $0.sandbox.wallLowered != true && !$0.isCutOff }
    }
}
