package import Foundation

/// All verdicts of one run, in the order of their folders' names.
package struct VerdictList: Sendable, Equatable {
    /// The run's name.
    package let run: String
    /// A case that was begun.
    package struct Case: Sendable, Equatable {
        /// Its folder.
        package let folder: URL
        /// Its verdict; one that cannot be read is unproven and says why.
        @Indirect package private(set) var verdict: Verdict
    }
    /// Every case that was begun.
    package private(set) var cases: [Case]
    /// The verdict of each case.
    package var verdicts: [Verdict] { cases.map(\.verdict) }
    /// The cases that the run's provider could not run; they have no verdict.
    package let skipped: [SkippedCase]

    /// Reads a run's folder; throws ``EvidenceError`` when it cannot be listed.
    package init(run folder: URL) throws {
        run = folder.lastPathComponent
        skipped = try SkippedCase.all(inRun: folder)
        cases = try Files.folders(in: folder).flatMap { suite in
            try Files.folders(in: suite).map {
                Case(folder: $0, verdict: VerdictList.verdict(suite: suite, case: $0))
            }
        }
    }

    /// A list of one verdict that is in no folder.
    package init(run: String, with verdict: Verdict) {
        self.run = run
        cases = [Case(folder: URL(filePath: run), verdict: verdict)]
        skipped = []
    }

    /// The same list with what programs have printed, if the cases ran on this computer; it is only for the terminal.
    package var withLocalOutput: VerdictList {
        var list = self
        list.cases = cases.map { one in
            guard let full = try? Verdict(contentsOf: LocalFiles(ofCase: one.folder).verdict),
                full.finished == one.verdict.finished, full.result == one.verdict.result
            else { return one }
            return Case(folder: one.folder, verdict: full)
        }
        return list
    }

    /// The verdict of one case; one that cannot be read still counts, as unproven.
    private static func verdict(suite: URL, case folder: URL) -> Verdict {
        do {
            return try Verdict(contentsOf: folder.appending(path: CaseFiles.verdict))
                .withoutBackupOutput(in: folder)
        } catch {
            return unreadable(suite, folder, "\(error)")
        }
    }

    private static func unreadable(_ suite: URL, _ folder: URL, _ reason: String) -> Verdict {
        let attributes = try? FileManager.default.attributesOfItem(atPath: folder.path)
        let date = attributes?[.modificationDate] as? Date ?? Date(timeIntervalSince1970: 0)
        var verdict = Verdict(
            drill: suite.lastPathComponent, case: folder.lastPathComponent, started: Timestamp(date))
        verdict.reason = reason
        return verdict
    }
}
