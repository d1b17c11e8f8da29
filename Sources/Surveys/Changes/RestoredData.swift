/// The data that was restored from a backup into the lab before a change was applied.
///
/// A comparison normally ignores what also changes in a quiet run. But the quiet runs had only the lab's own data, so
/// they say nothing about the restored data.
package struct RestoredData: Codable, Sendable {
    /// The ids of the items in which most rows came from the restore.
    let ids: Set<String>
    /// The names of the items that the restore has added, grouped by ``LabSurvey/Item/family``.
    ///
    /// A family is a group of neighbours, such as the files of one folder. It is left out if it has gained at most
    /// ``MaskLimit/few`` items.
    let names: [String: Set<String>]

    package init(from built: LabSurvey, to restored: LabSurvey) {
        let earlier = built.itemsByID
        let refilled = restored.items.filter { item in
            guard let rows = item.rows else { return false }
            let oldRows = earlier[item.id]?.rows ?? Checksums(values: [])
            return MaskLimit.isExceeded(by: rows.count(missingFrom: oldRows), of: rows.values.count)
        }
        ids = Set(refilled.map(\.id))
        let newItems = restored.items.filter { earlier[$0.id] == nil }
        let families = Dictionary(grouping: newItems, by: \.family)
        let largeFamilies = families.filter { _, items in items.count > MaskLimit.few }
        names = largeFamilies.mapValues { items in Set(items.map(\.name)) }
    }

    package func has(_ item: LabSurvey.Item) -> Bool {
        ids.contains(item.id) || names[item.family]?.contains(item.name) == true
    }
}
