/// This extension finds the files that logs, caches and backups have lost.
///
/// It compares only the names of these files, and not their content.
extension Impact {
    /// A log, a cache or a backup that has lost files.
    struct Loss {
        let finding: SurveyComparison.ItemFinding
        let failsCase: Bool

        fileprivate init(of item: LabSurvey.Item, _ change: ItemChange, failsCase: Bool) {
            finding = SurveyComparison.ItemFinding(item: item, changes: [change])
            self.failsCase = failsCase
        }
    }

    /// The lost logs, caches and backups, sorted by their ids.
    ///
    /// Backup files that the runbook's section has deleted fail the case. Backup files that the fault has deleted only
    /// cause a warning, and so do lost logs and caches.
    var lostCachesAndBackups: [Loss] {
        // A backup that ran after the recovery may have deleted older backups, so a missing file proves nothing.
        guard !history.isBackedUpAgain else { return [] }
        // Normally, start from the files just before the fault. If a machine could not be read at that time, use its
        // files from the first survey.
        let itemsOfUnreadMachines = first.values.filter { !hasAnswered(for: $0, in: beforeFault) }
        let cachesAndBackups = (itemsOfUnreadMachines + beforeFault.values).filter { item in
            item.looksLikeCacheOrBackup && !churn.isPassing(item)
        }
        let losses = cachesAndBackups.compactMap { item in
            item.looksLike == .backup ? loss(inBackup: item) : loss(inCache: item)
        }
        return (losses + lostFilesOfTheBackup).sorted { left, right in
            left.finding.item.id < right.finding.item.id
        }
    }

    private func loss(inCache cache: LabSurvey.Item) -> Loss? {
        if isEmptiedFile(cache) {
            return Loss(of: cache, .otherFact("size", was: "above 0", now: "0"), failsCase: false)
        }
        let oldNames = cache.trace?.names ?? []
        let missingNames = oldNames.subtracting(fileNames(of: cache, in: last))
        // A file that also disappears without a fault is not a loss.
        let stayingInQuietRuns = churn.motions[cache.id]?.staying ?? oldNames
        return loss(of: missingNames.intersection(stayingInQuietRuns), in: cache, failsCase: false)
    }

    private func isEmptiedFile(_ cache: LabSurvey.Item) -> Bool {
        guard cache.kind == .file else { return false }
        let hadContent = cache.trace?.files?.isEmpty == false
        let isEmptyNow = last[cache.id]?.trace?.files?.isEmpty == true
        return hadContent && isEmptyNow
    }

    private func loss(inBackup backup: LabSurvey.Item) -> Loss? {
        let oldNames = backup.trace?.names ?? []
        let namesAfterRecovery = fileNames(of: backup, in: last)
        let lostNames = oldNames.subtracting(namesAfterRecovery)
        let addedNames = namesAfterRecovery.subtracting(oldNames)
        let lostInSection = lostNames.intersection(fileNamesAfterFault(of: backup))

        // A backup job may replace old backups with new ones while the section runs. So the section is blamed only if
        // more files were deleted than added.
        let isSectionToBlame = lostInSection.count > addedNames.count
        if isSectionToBlame { return loss(of: lostInSection, in: backup, failsCase: true) }

        // The runbook cannot prevent what the fault deletes, so these files only cause a warning.
        let lostInFault = lostNames.subtracting(lostInSection)
        return loss(of: lostInFault, in: backup, failsCase: false)
    }

    private func loss(of lostNames: Set<String>, in item: LabSurvey.Item, failsCase: Bool) -> Loss? {
        guard !lostNames.isEmpty else { return nil }
        guard last[item.id] != nil else { return Loss(of: item, .gone, failsCase: failsCase) }
        // Only the outermost names are listed. If the folder `2024/` is lost, `2024/may.sql` is left out.
        let topNames = lostNames.filter { name in
            guard let slash = name.dropLast().lastIndex(of: "/") else { return true }
            let folder = String(name[...slash])
            return !lostNames.contains(folder)
        }
        return Loss(of: item, .lostFiles(topNames.sorted()), failsCase: failsCase)
    }

    private func fileNames(of item: LabSurvey.Item, in survey: [String: LabSurvey.Item]) -> Set<String> {
        survey[item.id]?.trace?.names ?? []
    }

    /// If the item could not be read at that time, the result assumes that the fault has deleted no file.
    private func fileNamesAfterFault(of item: LabSurvey.Item) -> Set<String> {
        if isOnDestroyedMachine(item) { return [] }
        guard hasAnswered(for: item, in: afterFault) else { return item.trace?.names ?? [] }
        return fileNames(of: item, in: afterFault)
    }

    /// The lost backup files in ordinary folders, such as `/srv/export`.
    ///
    /// A file there counts as a backup if it appeared while the backup job ran.
    private var lostFilesOfTheBackup: [Loss] {
        let lostFiles = history.afterBackup.items.filter(isNewFileThatWasLost)
        guard !lostFiles.isEmpty else { return [] }

        // A file that appeared during the backup job is either a backup or a client's file. If its folder kept changing
        // after the job had ended, assume that clients write there, and that the file is not a backup.
        let itemsAfterBackup = history.afterBackup.itemsByID
        let changedItems = beforeFault.values.filter { item in
            itemsAfterBackup[item.id]?.trace != item.trace
        }
        let clientFolders = Set(changedItems.map(\.parentID))
        // A new file in the same folder may be a newer backup that has replaced the lost one.
        let newFiles = last.values.filter { item in item.kind == .file && beforeFault[item.id] == nil }
        let foldersWithNewFiles = Set(newFiles.map(\.parentID))

        var losses: [Loss] = []
        for var file in lostFiles {
            if clientFolders.contains(file.parentID) || foldersWithNewFiles.contains(file.parentID) {
                continue
            }
            file.isPeripheral = true
            losses.append(Loss(of: file, .gone, failsCase: !wasDeletedByFault(file)))
        }
        return losses
    }

    private func isNewFileThatWasLost(_ item: LabSurvey.Item) -> Bool {
        let isOrdinaryFile =
            [.file, .repository].contains(item.kind) && !item.looksLikeCacheOrBackup
            && !item.isRewrittenByProgram
        guard isOrdinaryFile else { return false }
        let wasCreatedBeforeFault = first[item.id] == nil && beforeFault[item.id] != nil
        let isGone = last[item.id] == nil
        guard wasCreatedBeforeFault, isGone else { return false }
        // The survey only counts the files of a very large folder, so it cannot tell whether this file is gone.
        let isFolderOnlyCounted = root(of: item).count != nil
        return !isFolderOnlyCounted
    }

    private func wasDeletedByFault(_ file: LabSurvey.Item) -> Bool {
        if isOnDestroyedMachine(file) { return true }
        let wasFolderReadAfterFault = hasAnswered(for: file, in: afterFault)
        return wasFolderReadAfterFault && afterFault[file.id] == nil
    }
}
