/// The losses among the files that are judged by their names alone: logs, caches and backups.
extension Impact {
    typealias Loss = (finding: SurveyComparison.ItemFinding, fails: Bool)

    /// Only a backup that the section has destroyed fails a case.
    ///
    /// One that its own job has rotated away is no loss.
    var lostCachesAndBackups: [Loss] {
        guard !history.isBackedUpAgain else { return [] }
        let unanswered = first.values.filter { !hasAnswered(for: $0, in: beforeFault) }
        let named = (unanswered + beforeFault.values).filter { $0.looksLike != nil && !churn.isPassing($0) }
        return (named.flatMap(losses) + lostFilesOfTheBackup).sorted {
            $0.finding.item.id < $1.finding.item.id
        }
    }

    private func losses(in item: LabSurvey.Item) -> [Loss] {
        func names(in survey: [String: LabSurvey.Item]) -> Set<String> { survey[item.id]?.trace?.names ?? [] }
        func loss(_ names: Set<String>, fails: Bool) -> [Loss] {
            // What is gone with its folder is not named again.
            let top = names.filter { name in
                name.dropLast().lastIndex(of: "/").map { !names.contains(String(name[...$0])) } ?? true
            }
            let change = last[item.id] == nil ? ItemChange.gone : .lostFiles(top.sorted())
            return names.isEmpty ? [] : [(.init(item: item, changes: [change]), fails)]
        }
        let had = item.trace?.names ?? []
        let has = names(in: last)
        guard item.looksLike == .backup else {
            if item.kind == .file, item.trace?.files?.isEmpty == false,
                last[item.id]?.trace?.files?.isEmpty == true
            {
                return [(.init(item: item, changes: [.otherFact("size", was: "above 0", now: "0")]), false)]
            }
            return loss(
                had.subtracting(has).intersection(churn.motions[item.id]?.staying ?? had), fails: false)
        }
        let atFault =
            isDestroyed(item) ? [] : hasAnswered(for: item, in: afterFault) ? names(in: afterFault) : had
        let bySection = had.intersection(atFault).subtracting(has)
        // A job that deletes old backups has written new ones.
        let isRotated = bySection.count <= has.subtracting(had).count
        return isRotated
            ? loss(had.subtracting(atFault).subtracting(has), fails: false) : loss(bySection, fails: true)
    }

    /// The files that the case's backup has made in a folder of any name, and that are gone.
    ///
    /// The clients write on after the backup, so their folders are those that have changed again before the fault.
    private var lostFilesOfTheBackup: [Loss] {
        let made = history.afterBackup.items.filter {
            [.file, .repository].contains($0.kind) && $0.looksLike == nil && first[$0.id] == nil
                && last[$0.id] == nil
                && beforeFault[$0.id] != nil && !$0.isWhole && root(of: $0).count == nil
        }
        guard !made.isEmpty else { return [] }
        let afterBackup = history.afterBackup.itemsByID
        let busy = Set(beforeFault.values.filter { afterBackup[$0.id]?.trace != $0.trace }.map(\.parentID))
        let rotated = Set(
            last.values.filter { $0.kind == .file && beforeFault[$0.id] == nil }.map(\.parentID))
        return made.filter { !busy.contains($0.parentID) && !rotated.contains($0.parentID) }.map { file in
            var file = file
            file.isExtra = true
            let isByFault =
                isDestroyed(file) || hasAnswered(for: file, in: afterFault) && afterFault[file.id] == nil
            return (.init(item: file, changes: [.gone]), !isByFault)
        }
    }
}
