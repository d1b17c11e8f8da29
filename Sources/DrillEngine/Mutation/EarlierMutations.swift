import Evidence
import Foundation

/// The verdicts of earlier mutation runs in the same lab, which a run that was stopped goes on from.
struct EarlierMutations: Sendable {
    /// The newest run's first.
    private var verdicts: [Verdict] = []

    /// None.
    init() {}

    /// Reads the runs of a store that had the same files, checkpoint and harness.
    init(in store: EvidenceStore, madeWith digests: Digests) {
        func lab(_ digests: Digests) -> [String?] {
            [digests.plays, digests.runbookFiles, digests.checkpoint, digests.harness]
        }
        for name in ((try? store.runs()) ?? []).sorted(by: >) {
            let folder = store.root.appending(path: name)
            guard let record = try? RunRecord(run: folder), lab(record.digests) == lab(digests) else {
                continue
            }
            verdicts += ((try? VerdictList(run: folder).verdicts) ?? []).filter { !$0.isCutOff }
        }
    }

    /// The verdict that a mutation has got already; nil if it has to be drilled.
    ///
    /// - Parameter begun: The verdict with which it would begin, which says what it is made with.
    func verdict(of alteration: some Alteration, like begun: Verdict) -> Verdict? {
        func subject(_ verdict: Verdict) -> [String?] {
            [
                verdict.drill, verdict.case, verdict.mutation, verdict.section?.sha256, verdict.mapRowSHA256,
                verdict.drillSHA256,
            ]
        }
        return verdicts.first { subject($0) == subject(begun) && alteration.isAnswered(by: $0) }
    }
}
