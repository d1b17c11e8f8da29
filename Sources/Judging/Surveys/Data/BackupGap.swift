import Basics

/// Something that a restore of a real backup has not brought back.
///
/// Production has other rows than the lab, so only their presence is compared with the lab, and their number with the last restore.
package struct BackupGap: Codable, Sendable, Equatable {
    package let label: String
    package let detail: String

    /// Compares the lab's own data with the restored data.
    ///
    /// - Parameter targets: What the fault has destroyed, as far as it names that.
    package static func all(from lab: LabSurvey, to restored: LabSurvey, targets: Targets?) -> [BackupGap] {
        let hit = parts(of: lab, hitBy: targets)
        let empty = hit.filter { !restored.hasContent(in: $0) }
        // A fault that names nothing, or a whole server, also hits databases that nobody uses.
        guard hit.isEmpty || empty.count < hit.count else {
            return empty.map { BackupGap(label: $0.label, detail: "is empty") }
        }
        let later = restored.itemsByID
        let ofTables = lab.items.filter(\.isTableOfTheUser).compactMap { old in
            restored.mayLack(old, unlike: lab) ? nil : gap(in: later[old.id], unlike: old)
        }
        let emptied = empty.filter { $0.database == nil && lab.hasContent(in: $0) }
        return ofTables + emptied.map { BackupGap(label: $0.label, detail: "is empty") }
    }

    /// The rows or files of each restored database and folder, and the rows of its large tables.
    ///
    /// It has only names that the lab had before the restore, since it goes into the evidence.
    package static func counts(in restored: LabSurvey, namedIn lab: LabSurvey, targets: Targets?) -> [String:
        Int]
    {
        let known = Set(lab.items.map(\.label) + LabData(in: lab).parts.map(\.label))
        var counts: [String: Int] = [:]
        for part in parts(of: restored, hitBy: targets) {
            let tables = restored.items.filter { $0.parentID == part.label && $0.isTableOfTheUser }
            guard part.server == nil || !tables.isEmpty else { continue }
            let all =
                tables.isEmpty ? part.files.flatMap(\.members).count : tables.compactMap(\.count).reduce(0, +)
            counts[part.label] = all
            // A small table, such as one of sessions or a queue, may halve on any day.
            for table in tables where 5 * (table.count ?? 0) >= all { counts[table.label] = table.count }
        }
        return counts.filter { known.contains($0.key) }
    }

    /// What has at most half of the rows or files that it had after the last restore.
    package static func shrunk(in restored: LabSurvey, to counts: [String: Int], from last: [String: Int])
        -> [BackupGap]
    {
        last.sorted(by: <).compactMap { label, was in
            guard was > MaskLimit.few,
                let now = counts[label] ?? restored.items.first(where: { $0.label == label })?.count,
                2 * now <= was
            else { return nil }
            return BackupGap(
                label: label, detail: "has shrunk from \(was) to \(now) rows or files since its last restore")
        }
    }

    private static func parts(of survey: LabSurvey, hitBy targets: Targets?) -> [LabData.Part] {
        let parts = LabData(in: survey).parts
        let named = parts.filter { targets?.touches($0) == true }
        return named.isEmpty ? parts.filter { $0.database != nil } : named
    }

    /// A dump of PostgreSQL has the constraints at its end, so one that is cut lacks them.
    private static func gap(in new: LabSurvey.Item?, unlike old: LabSurvey.Item) -> BackupGap? {
        guard let new else { return BackupGap(label: old.label, detail: "is missing") }
        if new.count == 0, old.count != 0 { return BackupGap(label: old.label, detail: "has no rows") }
        guard old.hasConstraint, !new.hasConstraint else { return nil }
        return BackupGap(label: old.label, detail: "lacks its keys, as after a dump that was cut")
    }
}

extension LabSurvey {
    fileprivate func hasContent(in part: LabData.Part) -> Bool {
        let tables = items.filter { $0.parentID == part.label && $0.isTableOfTheUser }
        guard part.database == nil, tables.isEmpty else {
            return tables.contains { $0.count != 0 && !$0.isTableOfMigrations }
        }
        return LabData(in: self).parts.contains { $0.label == part.label }
    }
}

extension LabSurvey.Item {
    fileprivate var hasConstraint: Bool { parts.keys.contains { $0.hasPrefix("constraint ") } }
}
