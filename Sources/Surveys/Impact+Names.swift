/// This extension finds lost logs, caches and backups, of which only the file names are compared.
extension Impact {
    /// A log, a cache or a backup that has lost files.
    struct Loss {
        let finding: SurveyComparison.ItemFinding
        /// Whether the loss fails the case, instead of only causing a warning.
        let failsCase: Bool

        fileprivate init(of item: LabSurvey.Item, _ change: ItemChange, failsCase: Bool) {
            finding = SurveyComparison.ItemFinding(item: item, changes: [change])
            self.failsCase = failsCase
        }
    }

    /// The lost logs, caches and backups, sorted by their ids.
    ///
    /// Only a backup that the section has destroyed fails a case. An old backup that the backup job has replaced by a
    /// newer one is not a loss.
    var lostCachesAndBackups: [Loss] {
        guard !history.isBackedUpAgain else { return [] }
        // The first survey is used for the places that could not be read just before the fault.
        let untraced = first.values.filter { !hasAnswered(for: $0, in: beforeFault) }
        let cachesAndBackups = (untraced + beforeFault.values).filter { item in
            item.looksLike != nil && !churn.isPassing(item)
        }
        let losses = cachesAndBackups.compactMap { item in
            item.looksLike == .backup ? loss(inBackup: item) : loss(inCache: item)
        }
        return (losses + lostFilesOfTheBackup).sorted { left, right in
            left.finding.item.id < right.finding.item.id
        }
    }

    private func loss(inCache cache: LabSurvey.Item) -> Loss? {
        let hadContent = cache.trace?.files?.isEmpty == false
        let isEmptyNow = last[cache.id]?.trace?.files?.isEmpty == true
        if cache.kind == .file, hadContent, isEmptyNow {
            return Loss(of: cache, .otherFact("size", was: "above 0", now: "0"), failsCase: false)
        }
        let oldNames = cache.trace?.names ?? []
        let missingNames = oldNames.subtracting(fileNames(of: cache, in: last))
        let stayingInQuietRuns = churn.motions[cache.id]?.staying ?? oldNames
        return loss(of: missingNames.intersection(stayingInQuietRuns), in: cache, failsCase: false)
    }

    private func loss(inBackup backup: LabSurvey.Item) -> Loss? {
        let oldNames = backup.trace?.names ?? []
        let namesAfterFault = fileNamesAfterFault(of: backup)
        let newNames = fileNames(of: backup, in: last)

        let lostInSection = oldNames.intersection(namesAfterFault).subtracting(newNames)
        // A backup job that deletes old backups writes at least as many new ones.
        let isRotated = lostInSection.count <= newNames.subtracting(oldNames).count
        guard isRotated else { return loss(of: lostInSection, in: backup, failsCase: true) }

        let lostInFault = oldNames.subtracting(namesAfterFault).subtracting(newNames)
        return loss(of: lostInFault, in: backup, failsCase: false)
    }

    /// Describes the loss of some files of an item, or returns nil if there are no such files.
    private func loss(of lostNames: Set<String>, in item: LabSurvey.Item, failsCase: Bool) -> Loss? {
        guard !lostNames.isEmpty else { return nil }
        guard last[item.id] != nil else { return Loss(of: item, .gone, failsCase: failsCase) }
        // If a folder such as `2024/` is lost, the files in it are not listed too.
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

    /// Returns the names of the files that the fault has left in an item.
    ///
    /// If the item's place could not be read after the fault, all files are assumed to be left.
    private func fileNamesAfterFault(of item: LabSurvey.Item) -> Set<String> {
        if isDestroyed(item) { return [] }
        guard hasAnswered(for: item, in: afterFault) else { return item.trace?.names ?? [] }
        return fileNames(of: item, in: afterFault)
    }

    /// The lost files that the case's backup had created in a folder with an ordinary name.
    private var lostFilesOfTheBackup: [Loss] {
        let lostFiles = history.afterBackup.items.filter(isNewFileThatWasLost)
        guard !lostFiles.isEmpty else { return [] }

        // The clients keep writing after the backup. So a folder that changed again contains their data, not backups.
        let afterBackup = history.afterBackup.itemsByID
        let changedItems = beforeFault.values.filter { item in afterBackup[item.id]?.trace != item.trace }
        let clientFolders = Set(changedItems.map(\.parentID))
        // If a folder has a new file, the backup job may have replaced the old backup.
        let newFiles = last.values.filter { item in item.kind == .file && beforeFault[item.id] == nil }
        let rotatedFolders = Set(newFiles.map(\.parentID))

        var losses: [Loss] = []
        for var file in lostFiles {
            if clientFolders.contains(file.parentID) || rotatedFolders.contains(file.parentID) { continue }
            file.isExtra = true
            losses.append(Loss(of: file, .gone, failsCase: !wasDeletedByFault(file)))
        }
        return losses
    }

    /// Whether a file was created after the first survey, still existed just before the fault, and is gone now.
    private func isNewFileThatWasLost(_ item: LabSurvey.Item) -> Bool {
        guard [.file, .repository].contains(item.kind), item.looksLike == nil, !item.isWhole else {
            return false
        }
        guard first[item.id] == nil, beforeFault[item.id] != nil, last[item.id] == nil else { return false }
        let isFolderOnlyCounted = root(of: item).count != nil
        return !isFolderOnlyCounted
    }

    private func wasDeletedByFault(_ file: LabSurvey.Item) -> Bool {
        if isDestroyed(file) { return true }
        return hasAnswered(for: file, in: afterFault) && afterFault[file.id] == nil
    }
}
