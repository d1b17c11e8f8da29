import Basics
import Evidence
import Findings

/// The hooks that a release has not run, because it has changed an image and no object of their Application.
///
/// The release is judged without them, as production gets it. They then run, as they will at the next sync.
package struct HooksLeftOut: Codable, Sendable {
    /// Such as `Job migrate`, by the name of their Application.
    private let hooks: [String: [String]]
    package var haveFailed = false
    /// The lab just before and after they have run.
    package var survey: SurveyRecord?

    /// Nil if there are none.
    package init?(_ hooks: [String: [String]]) {
        guard !hooks.isEmpty else { return nil }
        self.hooks = hooks
    }

    package var applications: [String] { hooks.keys.sorted() }

    /// Such as `Job migrate of shop`.
    package var words: String { applications.map { "\(hooks[$0, default: []].inWords) of \($0)" }.inWords }

    /// What may explain a failure; nil if the hooks themselves have failed.
    var cause: String? {
        haveFailed
            ? nil
            : "Argo CD has not run the hook \(words), since a new image under the same tag starts no sync. "
                + "If the release needs that hook, give the image a new tag in the chart"
    }
}

/// Checks that the hooks which a release has left out will lose no data at the next sync.
struct NextSyncCheck: Check {
    private let hooks: HooksLeftOut
    let name: String? = "next sync"
    let success: String? = "the hooks lose no data"
    let findings: [any CaseFinding]

    init?(_ judged: JudgedCase) {
        guard let hooks = judged.record.change?.hooksLeftOut, var survey = hooks.survey else { return nil }
        self.hooks = hooks
        // What changes by itself in the case does so here too.
        survey.plainRuns += judged.record.survey?.readings.flatMap(\.quietRuns) ?? []
        var record = judged.record
        record.survey = survey
        // One entry allows it all, so that the verdict lists what it has allowed.
        record.rules?.mayDiffer = []
        findings = ComparedSurvey.all(in: record).flatMap(\.findings).map { found in
            PlainFinding(
                found.isCertain
                    ? .harm(remedy: "Correct the change.")
                    : .doubt(check: "Check yourself what the hooks do"),
                found.aspect, "kubernetes: next sync of \(hooks.applications.inWords)",
                "runs the hook \(hooks.words), and then \(found.words.lines.joined(separator: "; "))")
        }
    }

    func report(in verdict: inout Verdict) {
        verdict.noteOnce(
            "The release was tried without the hook \(hooks.words). Production runs that only at its next sync."
        )
    }
}
