/// A volume, a claim or a data folder that its service no longer has after a change.
///
/// Its data is lost to that service, even if it is still on the disk, unless it was copied to the new place.
struct DesertedPlace {
    let item: LabSurvey.Item
    let change: ItemChange
    /// The data that it had.
    let files: [LabFile]

    static func all(of data: DataItems, from before: LabSurvey, to after: LabSurvey, origins: Origins)
        -> [Self]
    {
        let later = after.itemsByID
        let claims = before.items(.claim).filter { !after.mayLack($0, unlike: before) }.compactMap { claim in
            Self(claim: claim, now: later[claim.id], files: data.files.filter { $0.claim == claim.name })
        }
        // Only the volumes that a container mounts are read.
        let volumes = Dictionary(grouping: data.files.filter { $0.claim == nil }, by: \.root.id).values
            .filter { [.volume, .folder].contains($0[0].root.kind) }
            .filter { later[$0[0].root.id] == nil && !after.mayLack($0[0].root, unlike: before) }
            .map { files in
                let root = files[0].root
                let change =
                    root.isExtra ? ItemChange.gone : .leftBehind("is gone, or no container mounts it")
                return Self(item: root, change: change, files: files)
            }
        return (claims + volumes + folders(of: data, from: before, to: after, origins: origins))
            .sorted { $0.item.id < $1.item.id }
    }

    /// The folders of services whose path a setting has replaced by that of a new folder.
    private static func folders(
        of data: DataItems, from before: LabSurvey, to after: LabSurvey, origins: Origins
    ) -> [Self] {
        let later = after.itemsByID
        let known = Dictionary(before.items(.folder).map { ($0.label, $0) }) { first, _ in first }
        let present = Set(after.items(.folder).filter { $0.looksLike == nil }.map(\.label))
        var found: [String: Self] = [:]
        for setting in before.items(.file) where !data.ids.contains(setting.id) {
            guard let was = setting.namedFolders, let now = later[setting.id]?.namedFolders, was != now else {
                continue
            }
            let label = { (path: String) in "\(setting.place): folder \(path)" }
            let successor = now.subtracting(was).sorted().first { path in
                known[label(path)] == nil && present.contains(label(path))
                    && !origins.newlyInstalled.contains { $0.isAt(path) }
            }
            guard let successor else { continue }
            for path in was.subtracting(now) where present.contains(label(path)) {
                let files = data.files.filter { file in
                    file.machine == setting.place && file.path.isAt(path) && !file.services.isEmpty
                        && !now.contains { $0.isAt(path) && file.path.isAt($0) }
                }
                guard let folder = known[label(path)], !files.isEmpty else { continue }
                let change = ItemChange.leftBehind(
                    "is left behind, since \(setting.name) now names \(successor)")
                found[folder.id] = Self(item: folder, change: change, files: files)
            }
        }
        return Array(found.values)
    }
}

extension DesertedPlace {
    /// A claim that could not be read may have data too.
    private init?(claim: LabSurvey.Item, now: LabSurvey.Item?, files: [LabFile]) {
        guard !files.isEmpty || claim.doubt != nil else { return nil }
        guard let now else {
            self.init(item: claim, change: .gone, files: files)
            return
        }
        // A workload may be renamed, and a job of one may be removed. So the claim is deserted only if none has it.
        guard let workload = claim.list("workloads").first, now.list("workloads").isEmpty else { return nil }
        self.init(item: claim, change: .leftBehind("is no longer mounted by \(workload)"), files: files)
    }
}
