/// The data that was restored from a real backup into the lab, before a change is applied.
///
/// A comparison normally ignores data that also changes in a quiet run. It must not ignore this data, because the quiet
/// runs never had it.
package struct RestoredData: Codable, Sendable {
    /// The ids of the items in which most rows came from the restore.
    let ids: Set<String>
    /// The names of the items that the restore has added, in groups such as the files of one folder.
    ///
    /// The key is the group's ``LabSurvey/Item/family``. A group with 20 items or fewer (``MaskLimit/few``) is left
    /// out.
    let names: [String: Set<String>]

    package init(from built: LabSurvey, to restored: LabSurvey) {
        let earlier = built.itemsByID
        let refilled = restored.items.filter { Self.hasMostlyNewRows($0, since: earlier[$0.id]) }
        ids = Set(refilled.map(\.id))
        names = Self.namesInLargeFamilies(of: restored.items.filter { earlier[$0.id] == nil })
    }

    private static func hasMostlyNewRows(_ item: LabSurvey.Item, since old: LabSurvey.Item?) -> Bool {
        guard let rows = item.rows else { return false }
        let newRowCount = rows.count(missingFrom: old?.rows ?? Checksums(values: []))
        return MaskLimit.isExceeded(by: newRowCount, of: rows.values.count)
    }

    private static func namesInLargeFamilies(of items: [LabSurvey.Item]) -> [String: Set<String>] {
        let families = Dictionary(grouping: items, by: \.family)
        let largeFamilies = families.filter { _, members in members.count > MaskLimit.few }
        return largeFamilies.mapValues { members in Set(members.map(\.name)) }
    }

    package func has(_ item: LabSurvey.Item) -> Bool {
        ids.contains(item.id) || names[item.family]?.contains(item.name) == true
    }
}
