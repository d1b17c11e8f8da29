/// The two surveys of a comparison.
///
/// Its functions find the reason why an item of the first survey is missing in the second.
struct SurveyPair {
    /// The content of a file, together with the folder that contains the file.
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
    /// The names of the machines that only the first survey contains.
    private var stoppedMachines: Set<String> = []
    /// The digest and the folder of each file that is new in the second survey, except for empty files.
    private var newContents: Set<FileContent> = []

    init(before: LabSurvey, after: LabSurvey, impact: Impact) {
        self.before = before
        self.after = after
        self.impact = impact
        let missingMachines = before.items(.machine).filter { impact.last[$0.id] == nil }
        stoppedMachines = Set(missingMachines.map(\.place))
        // The content of the new files is kept to recognize a renamed file. An empty file cannot be recognized in that way.
        let newItems = impact.last.values.filter { impact.first[$0.id] == nil }
        let nonEmptyItems = newItems.filter { $0.facts["size"] != "0" }
        newContents = Set(nonEmptyItems.map(FileContent.init))
    }

    /// Returns the server of the first survey that keeps its data in a file or a folder; nil for any other item.
    func serverThatKeepsItsData(in item: LabSurvey.Item) -> LabSurvey.Item? {
        guard item.isRewrittenByProgram, let server = item.server else { return nil }
        return impact.first[server]
    }

    /// Whether the machine, the database or the folder that contained an item is gone.
    ///
    /// The report then names only what contained the item. A folder that looks like a cache or a backup is an exception,
    /// because its loss may cause only a warning. An item in such a folder must be reported on its own.
    func isGoneWithItsMachineOrParent(_ item: LabSurvey.Item) -> Bool {
        if item.kind != .machine, stoppedMachines.contains(item.place) { return true }
        guard let parentID = item.parentID else { return false }
        let isParentGone = impact.last[parentID] == nil
        return isParentGone && impact.first[parentID]?.looksLikeCacheOrBackup != true
    }

    /// Returns the folder of an item if it has grown so large that the second survey only counts its files.
    func parentThatGrewTooLarge(of item: LabSurvey.Item) -> LabSurvey.Item? {
        guard !item.isRewrittenByProgram, let parentID = item.parentID, let parent = impact.last[parentID]
        else {
            return nil
        }
        let wasCounted = impact.first[parent.id]?.count != nil
        let isCounted = parent.count != nil
        return isCounted && !wasCounted ? parent : nil
    }

    /// Whether a new file in the same folder has the content of a missing file.
    ///
    /// For example, a mail queue names each message after its inode, and so renames the messages after a restore.
    func isRenamed(_ file: LabSurvey.Item) -> Bool {
        file.facts["content"] != nil && newContents.contains(FileContent(of: file))
    }
}
