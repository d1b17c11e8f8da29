/// This extension decides whether a reboot could reveal an error that a survey of the running lab cannot see.
extension Impact {
    /// The kinds of item that describe how a machine is set up.
    private static let setUpKinds: Set<LabSurvey.Kind> = [
        .machine, .unit, .timer, .container, .port, .crontab,
    ]

    /// Describes one change that may affect the next boot, such as a new line in /etc/fstab; nil if there is none.
    ///
    /// Changes to the data of servers and volumes normally do not count.
    var changeOnAMachine: String? {
        guard let (changed, added) = changesOnMachines else { return "the machines' files were not read" }
        return Self.firstDescription(changed: changed, added: added)
    }

    /// All such changes; nil if the machines' files were not read.
    var changesOnMachines: (changed: [LabSurvey.Item], added: [LabSurvey.Item])? {
        let machines = Set(first.values.filter { $0.kind == .machine }.map(\.place))
        let areAllFilesRead = machines.allSatisfy { machine in first["\(machine): folder /"] != nil }
        guard !machines.isEmpty, areAllFilesRead else { return nil }
        let changed = first.values.filter(hasChangeAffectingBoot)
        let added = last.values.filter { new in machines.contains(new.place) && isAdditionAffectingBoot(new) }
        return (changed, added)
    }

    /// Describes one changed or added setting, such as a ConfigMap; returns nil if there is none.
    ///
    /// A wrong setting may go unnoticed until its program restarts.
    ///
    /// - Parameter files: The ids of further files to treat as settings.
    func changedSetting(among files: Set<String> = []) -> String? {
        let oldSettings = first.values.filter { old in old.holdsSettings || files.contains(old.id) }
        let changed = oldSettings.filter { old in
            let comesAndGoesByItself = churn.isPassing(old)
            return !comesAndGoesByItself && isGoneOrChangedByCase(old)
        }
        let newSettings = last.values.filter { new in new.isConfigMapOrSecret || files.contains(new.id) }
        let added = newSettings.filter(isAddedByCase)
        return Self.firstDescription(changed: changed, added: added)
    }

    private static func firstDescription(changed: [LabSurvey.Item], added: [LabSurvey.Item]) -> String? {
        let changes = changed.map { "\($0.label) has changed" }
        let additions = added.map { "\($0.label) is new" }
        return (changes + additions).min()
    }

    private func isGoneOrChangedByCase(_ old: LabSurvey.Item) -> Bool {
        guard let new = last[old.id] else { return true }
        let changingInQuietRuns = churn.changes[old.id]?.aspects ?? []
        return !Self.changedValues(from: old, to: new).isSubset(of: changingInQuietRuns)
    }

    private static func changedValues(from old: LabSurvey.Item, to new: LabSurvey.Item) -> Set<Aspect> {
        let valueNames = Set(old.parts.keys).union(new.parts.keys).filter { !$0.hasPrefix("metadata.") }
        let changedNames = valueNames.filter { name in old.parts[name] != new.parts[name] }
        var changed = Set(changedNames.map(Aspect.part))
        if old.facts["content"] != new.facts["content"] { changed.insert(.content) }
        return changed
    }

    private func hasChangeAffectingBoot(_ old: LabSurvey.Item) -> Bool {
        let comesAndGoesByItself = churn.isPassing(old)
        let canAffectBoot = old.hasFileMetadata || Self.setUpKinds.contains(old.kind)
        guard canAffectBoot, !comesAndGoesByItself else { return false }
        // A deleted item may affect the boot, unless it is ordinary data such as a photo.
        guard let new = last[old.id] else { return !isOrdinaryFileInDataFolder(old) }
        // An item such as a unit or a crontab has no file metadata, so its own properties are compared.
        guard let oldTrace = old.trace, let newTrace = new.trace else {
            return old.states != new.states || old.facts != new.facts || old.rows != new.rows
        }
        if old.looksLikeCacheOrBackup {
            // A write to a log or a cache does not affect the boot, unless the file is also a configuration file.
            // Deleting or replacing the log or the cache may affect the boot.
            let isChangedConfiguration = old.isConfiguration && oldTrace != newTrace
            return isChangedConfiguration || isReplaced(old, from: oldTrace, to: newTrace)
        }
        return hasFileChangeAffectingBoot(from: old, to: new)
    }

    private func isOrdinaryFileInDataFolder(_ item: LabSurvey.Item) -> Bool {
        let isInsideFolder = !item.within.isEmpty
        return isInsideFolder && isData(item) && !item.isRewrittenByProgram
    }

    private func hasFileChangeAffectingBoot(from old: LabSurvey.Item, to new: LabSurvey.Item) -> Bool {
        if Self.haveSystemFilesChanged(from: old, to: new) { return true }
        // Changed data normally needs no reboot. The exception is a server that keeps its data in a single file. For
        // example, Redis answers from memory, so damage to its file shows only at its next start.
        let isSingleDataFile = old.isRewrittenByProgram && old.kind == .file
        if isData(old), !isSingleDataFile { return false }
        let hasOtherPermissions =
            old.facts["mode"] != new.facts["mode"] || old.facts["owner"] != new.facts["owner"]
        return hasOtherPermissions || hasHit(old)
    }

    /// The survey records the files of packages and the deleted files in use only in the item for the folder `/`.
    private static func haveSystemFilesChanged(from old: LabSurvey.Item, to new: LabSurvey.Item) -> Bool {
        let havePackageFilesChanged = old.summaryOfPackageFiles != new.summaryOfPackageFiles
        // A process can keep using a deleted file, but only until the next boot.
        return havePackageFilesChanged || new.deletedFilesInUse > old.deletedFilesInUse
    }

    private func isAdditionAffectingBoot(_ new: LabSurvey.Item) -> Bool {
        guard isAddedByCase(new) else { return false }
        guard new.hasFileMetadata else { return Self.setUpKinds.contains(new.kind) || new.kind == .cronJob }
        let isCacheOrBackup = new.looksLikeCacheOrBackup && !new.isConfiguration
        // The backup job's files are new too, but the recovery did not add them.
        let isCreatedByBackup = history.afterBackup.items.contains { $0.id == new.id }
        return !isData(new) && !isCacheOrBackup && !isCreatedByBackup
    }

    private func isAddedByCase(_ new: LabSurvey.Item) -> Bool {
        first[new.id] == nil && !churn.added.contains(new.id)
    }

    private func isData(_ item: LabSurvey.Item) -> Bool {
        guard !item.isConfiguration else { return false }
        let belongsToServer = item.server != nil
        return belongsToServer || item.kind == .database || !root(of: item).isOutsideDataFolders
    }
}

extension LabSurvey.Item {
    fileprivate var isConfigMapOrSecret: Bool {
        place == "kubernetes" && [.configMap, .secret].contains(kind)
    }

    fileprivate var holdsSettings: Bool {
        let isSettingInVault = place == "vault" && [.secret, .policy, .definition].contains(kind)
        return isConfigMapOrSecret || isSettingInVault || settings != nil
    }

    /// The number of the files of Debian packages and the time of their last change; only the folder `/` has it.
    fileprivate var summaryOfPackageFiles: String? { about["shipped"] }

    fileprivate var deletedFilesInUse: Int { Int(about["deleted"] ?? "") ?? 0 }
}
