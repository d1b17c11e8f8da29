import Evidence
import Foundation

/// The verdicts that `drillctl mutate` has saved earlier for the same lab.
///
/// That command runs a case many times, each time with one thing removed, such as a step of the runbook. After an
/// interruption, it reuses these verdicts instead of starting again.
struct EarlierMutations: Sendable {
    private var verdicts: [Verdict] = []

    init() {}

    /// Reads the verdicts of the earlier runs that have used the same lab as `digests` describes.
    init(in store: EvidenceStore, madeWith digests: Digests) {
        let runNames = (try? store.runs()) ?? []
        for name in runNames.sorted(by: >) {
            let folder = store.root.appending(path: name)
            guard let record = try? RunRecord(run: folder) else { continue }
            guard Self.isSameLab(record.digests, digests) else { continue }
            guard let list = try? VerdictList(run: folder) else { continue }
            // The verdict of an interrupted case says nothing, so that case must run again.
            verdicts += list.verdicts.filter { !$0.isCutOff }
        }
    }

    /// Returns the verdict that an earlier run gave the same case with this alteration; nil if it must be run now.
    ///
    /// - Parameter begun: The verdict of the planned run, which has no result yet.
    func verdict(of alteration: some Alteration, like begun: Verdict) -> Verdict? {
        verdicts.first { earlier in Self.isSameTest(earlier, begun) && alteration.isAnswered(by: earlier) }
    }

    private static func isSameLab(_ left: Digests, _ right: Digests) -> Bool {
        left.plays == right.plays && left.runbookFiles == right.runbookFiles
            && left.checkpoint == right.checkpoint && left.harness == right.harness
    }

    private static func isSameTest(_ left: Verdict, _ right: Verdict) -> Bool {
        let hasSameNames =
            left.drill == right.drill && left.case == right.case && left.mutation == right.mutation
        let hasSameSection = left.section?.sha256 == right.section?.sha256
        let hasSameSettings = left.mapRowSHA256 == right.mapRowSHA256 && left.drillSHA256 == right.drillSHA256
        return hasSameNames && hasSameSection && hasSameSettings
    }
}
