import Foundation

extension EvidenceStore {
    /// The cases of runs that have ended, in the runs' order.
    ///
    /// A case writes its verdict a moment before it enters its end in the chain. If it was cut off in between, it is
    /// unproven here, as it is for ``EvidenceTrail``, whatever its `verdict.json` says.
    ///
    /// - Throws: ``EvidenceError`` if a run or the chain cannot be read.
    package func endedCases(of runs: [String]) throws -> [VerdictList.Case] {
        let open = try foldersWithoutEnd()
        return try runs.flatMap { try verdicts(run: $0).cases }.map { one in
            guard open.contains(CaseFiles(folder: one.folder, root: root).path) else { return one }
            var verdict = one.verdict
            verdict.result = .unproven
            verdict.cause = .cutOff
            verdict.explain("\(Verdict.wasCutOff) before its verdict was entered in the chain")
            verdict.survey?.factsInReason = nil
            return VerdictList.Case(folder: one.folder, verdict: verdict)
        }
    }

    /// The folders of the cases that begin in the chain and do not end there; empty if there is no chain.
    private func foldersWithoutEnd() throws -> Set<String> {
        do {
            let pairing = CasePairing(try ChainReading(contentsOf: root.appending(path: ChainLog.name)))
            return Set(pairing.cases.filter { $0.ended == nil }.map(\.began.outline.folder))
        } catch let error as EvidenceError where error.code == .noTrail {
            return []
        }
    }
}
