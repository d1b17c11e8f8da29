/// This extension decides whether an item in which no difference was found is really shown to be restored.
extension Impact {
    /// The largest difference between two modification times that is ignored, in nanoseconds.
    ///
    /// A zip archive stores only even seconds.
    private static let timeTolerance = 2_000_000_000

    /// Whether the report must say if an item is restored, because the case has deleted, replaced or overwritten it.
    func needsProofOfRestore(_ comparison: ItemComparison) -> Bool {
        let old = comparison.old
        let hasNewVolume = old.kind == .claim && old.about["volume"] != comparison.new.about["volume"]
        if hasNewVolume { return true }
        // The report lists files, folders and servers. It lists another item, such as a table, only if it was read in part.
        let isListedInReport = old.trace != nil || old.kind == .server || comparison.isReadOnlyInPart
        return isListedInReport && hasHit(old)
    }

    /// Whether a data file was restored without its old modification time.
    func hasLostModificationTime(_ comparison: ItemComparison) -> Bool {
        let old = comparison.old
        guard old.facts["content"] != nil, !old.isConfiguration, !isWrittenByItself(old) else { return false }
        // A destroyed machine is set up again, so its files outside the data folders are expected to have new times.
        if old.isExtra, isDestroyed(old) { return false }
        guard let oldTime = old.trace?.modified, let newTime = comparison.new.trace?.modified else {
            return false
        }
        return abs(newTime - oldTime) > Self.timeTolerance
    }

    /// Returns the labels of the databases, volumes and folders that the case has damaged, if all of them were empty.
    ///
    /// A restore of empty data proves nothing. If any of them had data in the first survey, no label is returned.
    func emptyData(in before: LabSurvey) -> [String] {
        let hitStores = before.items.filter { item in
            let isStore = [.database, .volume, .folder].contains(item.kind) && item.within.isEmpty
            return isStore && !item.isExtra && hasHit(item)
        }
        let hitIDs = Set(hitStores.map(\.id))
        let hasData = before.items.contains { item in
            Self.containsData(item) && hitIDs.contains(item.parentID ?? item.id)
        }
        return hasData ? [] : hitStores.map(\.label)
    }

    private static func containsData(_ item: LabSurvey.Item) -> Bool {
        guard item.looksLike == nil, !item.isConfiguration else { return false }
        if let count = item.count, count > 0 { return true }
        // A server has files even if it has no data, so its files do not count.
        guard item.server == nil else { return false }
        return [.file, .repository].contains(item.kind) || item.isWhole
    }
}
