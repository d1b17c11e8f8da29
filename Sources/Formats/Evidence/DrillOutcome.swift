/// The result of a drill over the newest run of each of its cases: one line of RECOVERY_MAP.md.
package struct DrillOutcome: Sendable, Equatable {
    /// Passed if every case passed, failed if one failed, unproven otherwise.
    package let result: Verdict.Result
    /// The section's text that all the cases followed.
    package let sectionSHA256: String
    /// When the last of the cases ended.
    package let finished: Timestamp
    /// When the first of them ended.
    package let firstFinished: Timestamp
    /// The longest recovery among them; nil when one of them never recovered.
    package let recoverySeconds: Double?

    /// Combines the newest verdict of each case, from any number of runs; nil if they do not suffice.
    ///
    /// Only verdicts on the same text of the section are combined, and there must be one for every case, or one that
    /// failed. If that holds for several texts, the one with the digest `text` is taken, or else the one drilled last.
    package init?(
        profile: String, drill: String, cases: [String], text: String, in verdicts: [Verdict]
    ) {
        let own = verdicts.filter {
            $0.sandbox.profile == profile && $0.drill == drill && cases.contains($0.case)
                && $0.finished != nil
        }
        let outcomes = Dictionary(grouping: own) { $0.section?.sha256 ?? "" }.compactMap { digest, verdicts in
            digest.isEmpty ? nil : DrillOutcome(cases: cases, digest: digest, verdicts: verdicts)
        }
        let ofText = outcomes.first { $0.sectionSHA256 == text }
        guard let chosen = ofText ?? outcomes.max(by: { $0.finished < $1.finished }) else { return nil }
        self = chosen
    }

    private init?(cases: [String], digest: String, verdicts: [Verdict]) {
        let newest = Dictionary(grouping: verdicts, by: \.case).compactMapValues { ofCase in
            ofCase.max { ($0.finished ?? $0.started) < ($1.finished ?? $1.started) }
        }
        let results = newest.values.map(\.result)
        let ends = newest.values.compactMap(\.finished).sorted()
        guard newest.count == cases.count || results.contains(.failed),
            let first = ends.first, let last = ends.last
        else { return nil }
        result =
            results.contains(.failed) ? .failed : results.contains(.unproven) ? .unproven : .passed
        sectionSHA256 = digest
        finished = last
        firstFinished = first
        let recoveries = newest.values.compactMap(\.recoverySeconds)
        recoverySeconds = recoveries.count == newest.count ? recoveries.max() : nil
    }
}
