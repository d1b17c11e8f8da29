import Basics
import Evidence
import Findings

/// Finds the parts of a change that had no effect in the lab, although production will get them.
struct UnappliedCheck: Check {
    private let change: ChangeRecord
    /// The gate asks for an approval with the plain case, and not with its variants.
    private let isPlain: Bool
    /// The objects whose change the lab ignores, or only a stand-in accepts.
    private let ignored: [UnappliedFile]
    private let harmlesslyIgnored: [UnappliedFile]
    /// No alert fires in a lab, so no other check would miss one.
    private let goneAlerts: [String]

    init?(_ judged: JudgedCase) {
        let record = judged.record
        guard let change = record.change else { return nil }
        self.change = change
        isPlain = record.draft.badNight == nil
        let ofLab = isPlain ? change.ignored : nil
        ignored = ofLab?.changes(in: record.survey) ?? []
        harmlesslyIgnored = ofLab?.harmlessChanges(in: record.survey) ?? []
        goneAlerts = ofLab?.goneAlerts(in: record.survey) ?? []
    }

    var findings: [any CaseFinding] {
        let missedPlays = change.notApplied.filter(\.hasSkippedPlay)
        let unbuilt = change.notApplied.filter { $0.miss == .image }
        let all = [
            Unapplied(kind: .plays, files: missedPlays), Unapplied(kind: .image, files: unbuilt),
            Unapplied(kind: .everything, files: change.appliesNothing ? change.notApplied : []),
            Unapplied(kind: .ignored, files: ignored),
            Unapplied(kind: .some, files: mentioned.filter { isPlain && $0.mayReachProduction }),
        ]
        let alerts = goneAlerts.map {
            PlainFinding(.harm(remedy: "Correct the change."), .answers, "kubernetes: alert \($0)", "is gone")
        }
        return alerts + all.filter { !$0.files.isEmpty }
    }

    /// If no file took effect, the verdict's reason names them instead.
    private var mentioned: [UnappliedFile] {
        guard change.notApplied.count < change.fileCount else { return [] }
        // Production does not read `profile.yml`, but the lab does. So it would be wrong to say that it had no effect.
        return change.notApplied.filter { $0.reason != nil || $0.path.fileName != "profile.yml" }
    }

    func report(in verdict: inout Verdict) {
        for files in mentioned.filter({ !$0.mayReachProduction }).byReason {
            verdict.note("This did not take effect in the lab: \(files.words).")
        }
        if !harmlesslyIgnored.isEmpty {
            let words = harmlesslyIgnored.map { [$0].words }
            verdict.noteOnce("These edits had no effect in the lab, and take nothing away: \(words.inWords).")
        }
        // The gate asks for an approval of each.
        verdict.change?.notApplied += ignored
    }
}

private typealias UnappliedFile = Verdict.ChangeReport.UnappliedFile

extension UnappliedFile {
    fileprivate var mayReachProduction: Bool { reason != nil && isBesideImage != true }
}

private struct Unapplied: CaseFinding {
    enum Kind {
        /// The lab has skipped plays of Ansible that production will run.
        case plays
        /// The source of an image is edited, while the lab goes on with the same archive.
        case image
        case everything
        case some
        case ignored
    }

    let kind: Kind
    let files: [UnappliedFile]

    let aspect = Verdict.Cause.notApplied
    let isCertain = false
    var subject: String { files.map(\.path).inWords }

    var words: Explanation {
        let reasons = files.byReason.map { "\($0.map(\.path).inWords): \($0[0].reason ?? "")" }
        return switch kind {
        case .plays:
            Explanation(
                ["the plays have not run as in production"] + reasons,
                next: files.contains { $0.miss == .inventory }
                    ? "Name the new inventory under `production.inventory` in the manifest."
                    : "Correct the play's `hosts`, or give the lab a machine for one of them.")
        case .image:
            Explanation(
                ["the source of an image has changed, but the lab has run the old image"] + reasons.sorted(),
                next:
                    "Name its Dockerfile under `images` in the manifest, or give its new archive with `drillctl apply --image FILE`."
            )
        case .everything:
            Explanation(
                ["no changed file can take effect in the lab"] + files.byReason.map(\.words),
                next:
                    "If production gets such a file, say how under `provision` or `changes` in the manifest.")
        case .some:
            Explanation(
                ["a part of the change did not take effect in the lab"] + files.byReason.map(\.words),
                next: "Check this part yourself. `drillctl gate` then asks for your approval.")
        case .ignored:
            Explanation(
                ["the lab cannot show what this change does in production"]
                    + files.map { "\($0.path): \($0.reason ?? "")" },
                next: "Check this part yourself. `drillctl gate` then asks for your approval.")
        }
    }

    static func wording(of findings: [Self], in judged: JudgedCase) -> Wording {
        Wording(explanation: findings[0].words)
    }
}

extension [UnappliedFile] {
    fileprivate var byReason: [Self] {
        map(\.reason).distinct.map { reason in filter { $0.reason == reason } }
    }

    /// The paths, and the reason that they share; a file without one is not for production.
    fileprivate var words: String {
        "\(map(\.path).inWords) (\(first?.reason ?? "only people or drills read it"))"
    }
}
