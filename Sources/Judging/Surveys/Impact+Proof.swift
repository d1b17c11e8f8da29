/// This extension checks items in which the comparison has found no difference.
///
/// For example, a restored table proves nothing if it was empty before the fault.
extension Impact {
    /// The largest difference between two modification times that is ignored, in nanoseconds.
    ///
    /// A zip archive stores only even seconds.
    private static let timeTolerance = 2_000_000_000

    /// Whether the case has damaged an item, so that the report must say whether the item is restored.
    func needsProofOfRestore(_ comparison: ItemComparison) -> Bool {
        let old = comparison.old
        // If a Kubernetes claim now has another volume, its data had to be restored into that volume.
        let isClaimWithNewVolume = old.kind == .claim && old.about["volume"] != comparison.new.about["volume"]
        if isClaimWithNewVolume { return true }
        // Files, folders and servers get their own result. A table is covered by the result of its server, unless the
        // survey could not read all of the table.
        let wasNotFullyRead = comparison.isReadOnlyInPart
        let getsOwnResult = old.hasFileMetadata || old.kind == .server || wasNotFullyRead
        guard getsOwnResult else { return false }
        let wasDamagedByCase = hasHit(old)
        return wasDamagedByCase
    }

    /// Whether a data file was restored without its old modification time.
    func hasLostModificationTime(_ comparison: ItemComparison) -> Bool {
        let old = comparison.old
        let isDataFile = old.facts["content"] != nil && !old.isConfiguration
        guard isDataFile, !isWrittenByItself(old) else { return false }
        // A destroyed machine is set up again, so its files outside the data folders are expected to have new times.
        if old.isOutsideDataFolders, isOnDestroyedMachine(old) { return false }
        guard let oldTime = old.trace?.modified, let newTime = comparison.new.trace?.modified else {
            return false
        }
        return abs(newTime - oldTime) > Self.timeTolerance
    }

    /// Returns the labels of the damaged databases, volumes and folders, but only if all of them were empty.
    ///
    /// Restoring empty data proves nothing about a backup. If any of them had data in `before`, the result is `[]`.
    func emptyData(in before: LabSurvey) -> [String] {
        let hitStores = before.items.filter { item in
            let isOutermost = item.within.isEmpty
            let isStore = isOutermost && [.database, .volume, .folder].contains(item.kind)
            return isStore && !item.isOutsideDataFolders && hasHit(item)
        }
        let hitIDs = Set(hitStores.map(\.id))
        let inHitStores = before.items.filter { hitIDs.contains($0.parentID ?? $0.id) }
        // A server with its files in a volume has its records there too.
        let hitServers = Set(inHitStores.filter { $0.kind.isInFolder }.compactMap(\.server))
        let ofHitServers = before.items.filter {
            !$0.kind.isInFolder && $0.server.map(hitServers.contains) == true
        }
        let hasData = (inHitStores + ofHitServers).contains(where: Self.containsData)
        return hasData ? [] : hitStores.map(\.label)
    }

    private static func containsData(_ item: LabSurvey.Item) -> Bool {
        if item.looksLikeCacheOrBackup || item.isConfiguration || item.isTableOfMigrations { return false }
        let hasRowsOrFiles = (item.count ?? 0) > 0
        if hasRowsOrFiles { return true }
        // A server has files even if it has no data, so its files do not count.
        guard item.server == nil else { return false }
        return [.file, .repository].contains(item.kind) || item.isRewrittenByProgram
    }
}
