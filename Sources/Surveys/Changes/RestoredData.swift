/// The data that a restore has brought into a lab before a change.
///
/// Quiet runs have had the lab's own data in its place, so their masks say nothing about it.
package struct RestoredData: Codable, Sendable {
    /// The ids of the items that have mostly other rows now.
    let ids: Set<String>
    /// The names of the new items, by their families.
    let names: [String: Set<String>]

    package init(from built: LabSurvey, to restored: LabSurvey) {
        let earlier = built.itemsByID
        let filled = restored.items.filter { new in
            guard let rows = new.rows else { return false }
            return MaskLimit.isExceeded(
                by: rows.count(missingFrom: earlier[new.id]?.rows ?? Checksums(values: [])),
                of: rows.values.count)
        }
        ids = Set(filled.map(\.id))
        let new = Dictionary(grouping: restored.items.filter { earlier[$0.id] == nil }, by: \.family)
        names = new.filter { $1.count > MaskLimit.few }.mapValues { Set($0.map(\.name)) }
    }

    package func has(_ item: LabSurvey.Item) -> Bool {
        ids.contains(item.id) || names[item.family]?.contains(item.name) == true
    }
}
