/// The data that a restore has brought into a lab before a change.
///
/// The quiet runs used the lab's own data. So they do not show which of the restored data changes by itself.
package struct RestoredData: Codable, Sendable {
    /// The ids of the items in which most rows came from the restore.
    let ids: Set<String>
    /// The names of the items that the restore has added, by ``LabSurvey/Item/family``.
    ///
    /// A family with only a few new items is left out.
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
