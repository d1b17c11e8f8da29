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
        // A machine's files were read if the survey has an item for its root folder.
        let areAllFilesRead = machines.allSatisfy { machine in first["\(machine): folder /"] != nil }
        guard !machines.isEmpty, areAllFilesRead else { return nil }
        let changed = first.values.filter(hasChanged)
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
            return !comesAndGoesByItself && isGoneOrChanged(old)
        }
        let newSettings = last.values.filter { new in new.isConfigMapOrSecret || files.contains(new.id) }
        let added = newSettings.filter(isAddedByCase)
        return Self.firstDescription(changed: changed, added: added)
    }

    /// Describes each change, and returns the first description in alphabetical order.
    private static func firstDescription(changed: [LabSurvey.Item], added: [LabSurvey.Item]) -> String? {
        let changes = changed.map { "\($0.label) has changed" }
        let additions = added.map { "\($0.label) is new" }
        return (changes + additions).min()
    }

    /// Whether a setting is gone or has changed.
    ///
    /// Values that also change in quiet runs are ignored.
    private func isGoneOrChanged(_ old: LabSurvey.Item) -> Bool {
        guard let new = last[old.id] else { return true }
        let changingInQuietRuns = churn.changes[old.id]?.aspects ?? []
        return !Self.changedValues(from: old, to: new).isSubset(of: changingInQuietRuns)
    }

    /// Returns the changed parts of a setting, such as the keys of a ConfigMap or the content of a file.
    ///
    /// Kubernetes metadata is ignored.
    private static func changedValues(from old: LabSurvey.Item, to new: LabSurvey.Item) -> Set<Aspect> {
        let valueNames = Set(old.parts.keys).union(new.parts.keys).filter { !$0.hasPrefix("metadata.") }
        let changedNames = valueNames.filter { name in old.parts[name] != new.parts[name] }
        var changed = Set(changedNames.map(Aspect.part))
        if old.facts["content"] != new.facts["content"] { changed.insert(.content) }
        return changed
    }

    /// Whether an item of the first survey has changed in a way that may affect the next boot.
    private func hasChanged(_ old: LabSurvey.Item) -> Bool {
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
        return hasFileChanged(from: old, to: new)
    }

    /// Whether an item is an ordinary file in a data folder, such as a photo.
    ///
    /// A boot does not need it.
    private func isOrdinaryFileInDataFolder(_ item: LabSurvey.Item) -> Bool {
        let isInsideFolder = !item.within.isEmpty
        return isInsideFolder && isData(item) && !item.isRewrittenByProgram
    }

    /// Whether a file or a folder has changed in a way that may affect the next boot.
    private func hasFileChanged(from old: LabSurvey.Item, to new: LabSurvey.Item) -> Bool {
        if Self.haveSystemFilesChanged(from: old, to: new) { return true }
        // Changed data normally needs no reboot. The exception is a server that keeps its data in a single file. For
        // example, Redis answers from memory, so damage to its file shows only at its next start.
        let isSingleDataFile = old.isRewrittenByProgram && old.kind == .file
        if isData(old), !isSingleDataFile { return false }
        let hasOtherPermissions =
            old.facts["mode"] != new.facts["mode"] || old.facts["owner"] != new.facts["owner"]
        return hasOtherPermissions || hasHit(old)
    }

    /// Whether files of Debian packages have changed, or running programs now use more deleted files than before.
    ///
    /// The survey records both in the item for a machine's folder `/`. For other items, the result is false.
    private static func haveSystemFilesChanged(from old: LabSurvey.Item, to new: LabSurvey.Item) -> Bool {
        let havePackageFilesChanged = old.summaryOfPackageFiles != new.summaryOfPackageFiles
        // A process can keep using a deleted file, but only until the next boot.
        return havePackageFilesChanged || new.deletedFilesInUse > old.deletedFilesInUse
    }

    /// Whether the case has added an item that may affect the next boot, such as a unit or a file in /etc.
    private func isAdditionAffectingBoot(_ new: LabSurvey.Item) -> Bool {
        guard isAddedByCase(new) else { return false }
        guard new.hasFileMetadata else { return Self.setUpKinds.contains(new.kind) || new.kind == .cronJob }
        let isCacheOrBackup = new.looksLikeCacheOrBackup && !new.isConfiguration
        // The backup job's files are new too, but the recovery did not add them.
        let isCreatedByBackup = history.afterBackup.items.contains { $0.id == new.id }
        return !isData(new) && !isCacheOrBackup && !isCreatedByBackup
    }

    /// Whether the case has created an item: it is new since the first survey, and no quiet run creates it.
    private func isAddedByCase(_ new: LabSurvey.Item) -> Bool {
        first[new.id] == nil && !churn.added.contains(new.id)
    }

    /// Whether an item is the user's data, and not a configuration file or a part of the system.
    private func isData(_ item: LabSurvey.Item) -> Bool {
        guard !item.isConfiguration else { return false }
        let belongsToServer = item.server != nil
        return belongsToServer || item.kind == .database || !root(of: item).isOutsideDataFolders
    }
}

extension LabSurvey.Item {
    /// Whether this item is a ConfigMap or a Secret of Kubernetes.
    fileprivate var isConfigMapOrSecret: Bool {
        place == "kubernetes" && [.configMap, .secret].contains(kind)
    }

    /// Whether this item is a file of settings, or holds settings in Kubernetes or in Vault.
    fileprivate var holdsSettings: Bool {
        let isSettingInVault = place == "vault" && [.secret, .policy, .definition].contains(kind)
        return isConfigMapOrSecret || isSettingInVault || settings != nil
    }

    /// A text that changes when any file of a Debian package changes; only the item for the folder `/` has it.
    ///
    /// It contains the number of these files and the time of their last change.
    fileprivate var summaryOfPackageFiles: String? { about["shipped"] }

    /// For a machine's root folder, the number of deleted files that processes still use.
    fileprivate var deletedFilesInUse: Int { Int(about["deleted"] ?? "") ?? 0 }
}
