import Evidence
import Foundation

/// The conditions of one run, as the template needs them.
struct RunPage {
    struct Fact {
        let key: String
        let value: String
    }
    /// One check of the isolation.
    struct Look {
        let check: String
        let held: String
        let lookKind: String
        let seen: String
        let seconds: String
    }

    /// One row of the table of stand-ins.
    struct StandInRow {
        let part: String
        /// What prod has, if the run recorded it.
        let inProd: String?
        let here: String
        let version: String?
        let why: String
        let gaps: [String]
    }

    let runName: String
    let runProblem: String?
    let facts: [Fact]
    let standIns: [Substitution]
    let standInRows: [StandInRow]
    let hasStandIns: Bool
    let standInSummary: String
    /// What the provider cannot represent; empty if an earlier run has said the same.
    let limits: [String]
    let hasLimits: Bool
    let runProvider: String
    /// The first earlier run with the same stand-ins, so that a reader need not compare the lists.
    let sameAsIn: String?
    let drifts: [Fact]
    let looks: [Look]
    let isolation: String
    let isolationKind: String

    init(_ run: RunEvidence, after earlier: [RunPage]) {
        runName = run.name
        runProblem = run.problem
        let record = run.record
        // The record of a run that was cut off early has no stand-ins yet, but its verdicts may have them.
        let standIns =
            ([record?.substitutions ?? []] + run.cases.map(\.verdict.sandbox.substitutions))
            .first { !$0.isEmpty } ?? []
        self.standIns = standIns
        sameAsIn = standIns.isEmpty ? nil : earlier.first { $0.standIns == standIns }?.runName
        standInSummary =
            standIns.isEmpty
            ? "No stand-ins were recorded: the lab may still differ from prod."
            : "A verdict says nothing about what a stand-in cannot show."
        hasStandIns = !standIns.isEmpty
        standInRows = standIns.map { one in
            let seen = record?.observed.first { $0.component == one.component }
            let here = one.standIn ?? "absent"
            // A verdict has the name and the version in one text.
            let version = seen?.expected.flatMap { here.hasSuffix(" \($0)") ? $0 : nil }
            return StandInRow(
                part: one.component, inProd: seen?.prod == one.component ? nil : seen?.prod,
                here: String(here.dropLast(version.map { $0.count + 1 } ?? 0)), version: version,
                why: one.reason,
                gaps: one.cannotShow)
        }
        let named = record?.providerLimits ?? []
        limits = earlier.contains { $0.limits == named } ? [] : named
        hasLimits = !limits.isEmpty
        runProvider = record?.provider ?? "unknown"
        drifts = (record?.observed ?? []).filter { $0.comparison == .drift }.map {
            Fact(
                key: $0.component,
                value: "declared \($0.expected ?? "nothing"), seen \($0.observed ?? "nothing")")
        }
        looks = (record?.boundary ?? []).map {
            Look(
                check: $0.check, held: $0.ok ? "held" : "broken", lookKind: $0.ok ? "passed" : "failed",
                seen: $0.seen,
                seconds: $0.seconds.asTime)
        }
        (isolation, isolationKind) = Self.isolation(record)
        facts = Self.facts(record) + Self.duration(of: run)
    }

    private static func isolation(_ record: RunRecord?) -> (String, String) {
        guard let record, !record.boundary.isEmpty else {
            return (
                "Isolation was not proven in this run: nothing shows that prod could not be reached.",
                "unproven"
            )
        }
        let broken = record.boundary.count { !$0.ok }
        if broken > 0 {
            return (
                "Isolation failed: \(broken) of \(record.boundary.count) checks failed.", "failed"
            )
        }
        if record.wallLowered {
            return ("Isolation was switched off for this run (DRILL_WALL=lowered).", "failed")
        }
        let reachable =
            record.reachableHosts.map { " The lab could reach \($0.joined(separator: ", "))." } ?? ""
        return (
            "Isolation was verified when the run began: all \(record.boundary.count) checks passed.\(reachable)",
            "passed"
        )
    }

    private static func duration(of run: RunEvidence) -> [Fact] {
        guard let began = run.record?.started, let ended = run.cases.compactMap(\.verdict.finished).max()
        else {
            return []
        }
        let time = ended.seconds(since: began).asTime
        return [
            Fact(key: "Took", value: "\(time), without the lab's build and the restore of the first sandbox")
        ]
    }

    private static func facts(_ record: RunRecord?) -> [Fact] {
        guard let record else { return [] }
        let host = record.host
        var facts = [
            Fact(key: "Started", value: ReportWords.moment(record.started)),
            Fact(key: "Profile", value: record.profile ?? "not known"),
            Fact(key: "Commit", value: ReportWords.commit(record.commit, dirty: record.dirty)),
            Fact(
                key: "Host",
                value: "\(host.system), \(host.kernel), \(host.architecture), \(host.cores) cores, "
                    + "\(host.memoryBytes >> 30) GiB"),
            Fact(
                key: "Provider", value: Verdict.Sandbox(of: record).providerDescription),
        ]
        if let reason = record.accelerator?.reason { facts.append(Fact(key: "Acceleration", value: reason)) }
        let digests = [
            ("runbook", record.digests.runbook), ("plays", record.digests.plays),
            ("parity", record.digests.parity),
            ("image", record.digests.image), ("checkpoint", record.digests.checkpoint),
        ]
        facts += digests.compactMap { name, digest in
            digest.map { Fact(key: "SHA-256 of \(name)", value: String($0.prefix(16)) + "\u{2026}") }
        }
        return facts
    }
}
