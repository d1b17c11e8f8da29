/// The two surveys of a comparison.
///
/// Its functions find the reason why an item of the first survey is missing in the second.
struct SurveyPair {
    private struct FileContent: Hashable {
        let family: String
        let digest: String?

        init(of file: LabSurvey.Item) {
            family = file.family
            digest = file.facts["content"]
        }
    }

    let before: LabSurvey
    let after: LabSurvey
    let impact: Impact
    private var missingMachineNames: Set<String> = []
    private var contentsOfNewFiles: Set<FileContent> = []

    init(before: LabSurvey, after: LabSurvey, impact: Impact) {
        self.before = before
        self.after = after
        self.impact = impact
        let missingMachines = before.items(.machine).filter { impact.last[$0.id] == nil }
        missingMachineNames = Set(missingMachines.map(\.place))
        // A renamed file is recognized by its content. Empty files all look alike, so they are left out.
        let newItems = impact.last.values.filter { impact.first[$0.id] == nil }
        let nonEmptyItems = newItems.filter { $0.facts["size"] != "0" }
        contentsOfNewFiles = Set(nonEmptyItems.map(FileContent.init))
    }

    func serverThatKeepsItsData(in item: LabSurvey.Item) -> LabSurvey.Item? {
        guard item.isRewrittenByProgram, let server = item.server else { return nil }
        return impact.first[server]
    }

    /// Whether an item is gone together with its machine, database or folder, and so needs no finding of its own.
    func isGoneWithItsMachineOrParent(_ item: LabSurvey.Item) -> Bool {
        if item.kind != .machine, missingMachineNames.contains(item.place) { return true }
        guard let parentID = item.parentID else { return false }
        let isParentGone = impact.last[parentID] == nil
        // Normally, the finding for a lost folder covers its files too. But a lost cache or backup folder may cause
        // only a warning, which could hide an important file in it. So each such file gets its own finding.
        let isParentCacheOrBackup = impact.first[parentID]?.looksLikeCacheOrBackup == true
        return isParentGone && !isParentCacheOrBackup
    }

    /// Returns an item's folder if that folder has grown too large to list file by file; otherwise nil.
    func parentThatGrewTooLarge(of item: LabSurvey.Item) -> LabSurvey.Item? {
        guard !item.isRewrittenByProgram, let parentID = item.parentID, let parent = impact.last[parentID]
        else {
            return nil
        }
        // A folder has a `count` only if it has too many files to list.
        let wasTooLarge = impact.first[parent.id]?.count != nil
        let isTooLarge = parent.count != nil
        return isTooLarge && !wasTooLarge ? parent : nil
    }

    /// Whether a new file in the same folder has the content of a missing file.
    ///
    /// For example, a mail queue names each message after its inode, and so renames the messages after a restore.
    func isRenamed(_ file: LabSurvey.Item) -> Bool {
        file.facts["content"] != nil && contentsOfNewFiles.contains(FileContent(of: file))
    }
}
