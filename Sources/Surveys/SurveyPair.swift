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
        for machine in before.items(.machine) where impact.last[machine.id] == nil {
            stoppedMachines.insert(machine.place)
        }
        for item in impact.last.values where impact.first[item.id] == nil && item.facts["size"] != "0" {
            newContents.insert(FileContent(of: item))
        }
    }

    /// Whether the machine, the database or the folder that contained an item is gone.
    ///
    /// The report then names only that machine, database or folder. A folder that looks like a cache or a backup does not
    /// count. Its loss may cause only a warning, which would hide the loss of the item.
    func isGoneWithItsMachineOrParent(_ item: LabSurvey.Item) -> Bool {
        if item.kind != .machine, stoppedMachines.contains(item.place) { return true }
        guard let parentID = item.parentID else { return false }
        return impact.last[parentID] == nil && impact.first[parentID]?.looksLike == nil
    }

    /// Returns the folder of an item if it has grown so large that the second survey only counts its files.
    func parentThatGrewTooLarge(of item: LabSurvey.Item) -> LabSurvey.Item? {
        guard !item.isWhole, let parentID = item.parentID, let parent = impact.last[parentID] else {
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
