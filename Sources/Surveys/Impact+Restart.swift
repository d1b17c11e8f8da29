/// This extension decides whether a reboot could reveal an error that a survey of the running lab cannot see.
extension Impact {
    /// The kinds of item that describe how a machine is set up.
    private static let setUpKinds: Set<LabSurvey.Kind> = [
        .machine, .unit, .timer, .container, .port, .crontab,
    ]

    /// A description of one change on a machine, outside the data of servers and volumes; nil if there is none.
    ///
    /// An addition counts too. For example, a new line in /etc/fstab loses nothing, but can break the next boot.
    var changeOnAMachine: String? {
        let machines = Set(first.values.filter { $0.kind == .machine }.map(\.place))
        let areAllFilesRead = machines.allSatisfy { machine in first["\(machine): folder /"] != nil }
        guard !machines.isEmpty, areAllFilesRead else { return "the machines' files were not read" }
        let changed = first.values.filter(hasChanged)
        let added = last.values.filter { new in machines.contains(new.place) && isAddition(new) }
        return Self.firstDescription(changed: changed, added: added)
    }

    /// Describes one changed setting that is stored with data, such as a ConfigMap; returns nil if there is none.
    ///
    /// A running program may keep the old value, so that a mistake shows only at its next start.
    ///
    /// - Parameter files: The ids of the files that are known to be settings, whatever their names.
    func changedSetting(among files: Set<String> = []) -> String? {
        let changed = first.values.filter { old in
            let isOfVault = old.place == "vault" && [.secret, .policy, .definition].contains(old.kind)
            let isSetting = old.isForPods || isOfVault || old.settings != nil || files.contains(old.id)
            return isSetting && !churn.isPassing(old) && hasOtherValues(old)
        }
        let added = last.values.filter { new in
            let isSetting = new.isForPods || files.contains(new.id)
            return isSetting && isAddedByCase(new)
        }
        return Self.firstDescription(changed: changed, added: added)
    }

    /// Describes each change, and returns the first description in alphabetical order.
    private static func firstDescription(changed: [LabSurvey.Item], added: [LabSurvey.Item]) -> String? {
        let changes = changed.map { "\($0.label) has changed" }
        let additions = added.map { "\($0.label) is new" }
        return (changes + additions).min()
    }

    /// Whether a setting is gone, or has a changed value that does not change in quiet runs.
    private func hasOtherValues(_ old: LabSurvey.Item) -> Bool {
        guard let new = last[old.id] else { return true }
        var changedAspects: Set<Aspect> = []
        for name in Set(old.parts.keys).union(new.parts.keys) where !name.hasPrefix("metadata.") {
            if old.parts[name] != new.parts[name] { changedAspects.insert(.part(name)) }
        }
        if old.facts["content"] != new.facts["content"] { changedAspects.insert(.content) }
        return !changedAspects.isSubset(of: churn.changes[old.id]?.aspects ?? [])
    }

    /// Whether an item of the first survey has changed in a way that may affect the next boot.
    private func hasChanged(_ old: LabSurvey.Item) -> Bool {
        guard !churn.isPassing(old) else { return false }
        guard old.trace != nil || Self.setUpKinds.contains(old.kind) else { return false }
        guard let new = last[old.id] else {
            // The item is gone. Only the loss of an ordinary file inside a data folder cannot affect a boot.
            let isPlainDataFile = isData(old) && !old.isWhole && !old.within.isEmpty
            return !isPlainDataFile
        }
        // An item such as a unit or a crontab has no file metadata, so its own properties are compared.
        guard let oldTrace = old.trace, let newTrace = new.trace else {
            return old.states != new.states || old.facts != new.facts || old.rows != new.rows
        }
        guard old.looksLike != nil else { return hasFileChanged(from: old, to: new) }

        // The item is a cache or a backup. A file that also disappears from it without a fault does not count.
        let stayingInQuietRuns = churn.motions[old.id]?.staying ?? oldTrace.names
        let lostFiles = oldTrace.replaced(by: newTrace).intersection(stayingInQuietRuns)
        return !lostFiles.isEmpty || (old.isConfiguration && oldTrace != newTrace)
    }

    /// Whether a file or a folder has changed in a way that may affect the next boot.
    private func hasFileChanged(from old: LabSurvey.Item, to new: LabSurvey.Item) -> Bool {
        // For a machine's root folder, `shipped` has the number of the packages' files and the time of their last change.
        // A deleted file that a process still uses matters too, because the process will not find it after a boot.
        let hasTouchedPackageFile = old.about["shipped"] != new.about["shipped"]
        if hasTouchedPackageFile || new.deletedFilesInUse > old.deletedFilesInUse { return true }
        // Changed data normally needs no reboot. The exception is a server that keeps its data in a single file. For
        // example, Redis answers from memory, so damage to its file shows only at its next start.
        let isSingleDataFile = old.isWhole && old.kind == .file
        guard !isData(old) || isSingleDataFile else { return false }
        return hasHit(old) || old.facts["mode"] != new.facts["mode"]
            || old.facts["owner"] != new.facts["owner"]
    }

    /// Whether an item is new and may affect the next boot.
    private func isAddition(_ new: LabSurvey.Item) -> Bool {
        guard isAddedByCase(new) else { return false }
        guard new.trace != nil else { return Self.setUpKinds.contains(new.kind) || new.kind == .cronJob }
        let isCacheOrBackup = new.looksLike != nil && !new.isConfiguration
        // A file that the backup has created is not part of the recovery.
        let isCreatedByBackup = history.afterBackup.items.contains { $0.id == new.id }
        return !isData(new) && !isCacheOrBackup && !isCreatedByBackup
    }

    /// Whether an item is new since the first survey, and a lab without a fault does not create it too.
    private func isAddedByCase(_ new: LabSurvey.Item) -> Bool {
        first[new.id] == nil && !churn.added.contains(new.id)
    }

    private func isData(_ item: LabSurvey.Item) -> Bool {
        guard !item.isConfiguration else { return false }
        return item.server != nil || item.kind == .database || !root(of: item).isExtra
    }
}

extension LabSurvey.Item {
    /// Whether this item is a ConfigMap or a Secret of Kubernetes.
    fileprivate var isForPods: Bool { place == "kubernetes" && [.configMap, .secret].contains(kind) }

    /// For a machine's root folder, the number of deleted files that processes still use.
    fileprivate var deletedFilesInUse: Int { Int(about["deleted"] ?? "") ?? 0 }
}
