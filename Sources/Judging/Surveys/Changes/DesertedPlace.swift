/// A volume, a Kubernetes claim or a data folder that its service no longer uses after a change.
///
/// The data may still be on the disk, but the service no longer finds it. So the data counts as lost, unless the change
/// has copied it to a new place. ``HiddenData`` is about what a single container no longer sees.
struct DesertedPlace {
    let item: LabSurvey.Item
    let change: ItemChange
    /// The data files that were in this place before the change.
    let files: [LabFile]

    static func all(of data: DataItems, from before: LabSurvey, to after: LabSurvey, origins: Origins)
        -> [Self]
    {
        let search = Search(data: data, before: before, after: after, origins: origins)
        let places = search.claims + search.volumes + search.folders
        return places.sorted { $0.item.id < $1.item.id }
    }
}

private struct Search {
    private typealias Item = LabSurvey.Item

    private let data: DataItems
    private let before: LabSurvey
    private let after: LabSurvey
    private let origins: Origins
    private let laterByID: [String: Item]
    private let oldFoldersByLabel: [String: Item]
    /// Caches and backups are left out.
    private let laterFolderLabels: Set<String>

    init(data: DataItems, before: LabSurvey, after: LabSurvey, origins: Origins) {
        self.data = data
        self.before = before
        self.after = after
        self.origins = origins
        laterByID = after.itemsByID
        oldFoldersByLabel = Dictionary(before.items(.folder).map { ($0.label, $0) }) { first, _ in first }
        laterFolderLabels = Set(after.items(.folder).filter { $0.looksLike == nil }.map(\.label))
    }

    var claims: [DesertedPlace] {
        let gone = before.items(.claim).filter {
            laterByID[$0.id] == nil && !after.mayLack($0, unlike: before)
        }
        return gone.compactMap { claim in
            let files = data.files.filter { $0.claim == claim.name }
            let mayHaveData = !files.isEmpty || claim.doubt != nil
            return mayHaveData ? DesertedPlace(item: claim, change: .gone, files: files) : nil
        }
    }

    var volumes: [DesertedPlace] {
        let filesByRoot = Dictionary(grouping: data.files.filter { $0.claim == nil }, by: \.root.id)
        var places: [DesertedPlace] = []
        for files in filesByRoot.values {
            let root = files[0].root
            guard [.volume, .folder].contains(root.kind) else { continue }
            guard laterByID[root.id] == nil, !after.mayLack(root, unlike: before) else { continue }
            // A survey finds a volume or a mounted folder through its container. So if one is missing, it may only be
            // unmounted. Outside the data folders, a survey searches the disk itself, so a missing folder is gone.
            let isCertainlyGone = root.isOutsideDataFolders
            let change: ItemChange =
                isCertainlyGone ? .gone : .leftBehind("is gone, or no container mounts it")
            places.append(DesertedPlace(item: root, change: change, files: files))
        }
        return places
    }

    /// The data folders that were left behind, because a settings file now names a new folder instead.
    var folders: [DesertedPlace] {
        var placesByID: [String: DesertedPlace] = [:]
        for setting in before.items(.file) where !data.ids.contains(setting.id) {
            for place in foldersLeftBehind(by: setting) { placesByID[place.item.id] = place }
        }
        return Array(placesByID.values)
    }

    /// If the change replaces `/srv/old` in the file with the new folder `/srv/new`, the result is `/srv/old`.
    private func foldersLeftBehind(by setting: Item) -> [DesertedPlace] {
        guard let oldPaths = setting.namedFolders, let newPaths = laterByID[setting.id]?.namedFolders else {
            return []
        }
        let machine = setting.place
        let addedPaths = newPaths.subtracting(oldPaths).sorted()
        guard let successor = addedPaths.first(where: { isNewDataFolder($0, on: machine) }) else { return [] }
        let change = ItemChange.leftBehind("is left behind, since \(setting.name) now names \(successor)")

        return oldPaths.subtracting(newPaths).compactMap { path in
            guard let folder = folderInBothSurveys(path, on: machine) else { return nil }
            let files = filesOfServices(in: path, on: machine, outside: newPaths)
            return files.isEmpty ? nil : DesertedPlace(item: folder, change: change, files: files)
        }
    }

    private func folderInBothSurveys(_ path: String, on machine: String) -> Item? {
        let label = "\(machine): folder \(path)"
        return laterFolderLabels.contains(label) ? oldFoldersByLabel[label] : nil
    }

    /// A new folder in which Ansible has installed a file is taken for a folder of settings or programs.
    private func isNewDataFolder(_ path: String, on machine: String) -> Bool {
        let label = "\(machine): folder \(path)"
        guard oldFoldersByLabel[label] == nil, laterFolderLabels.contains(label) else { return false }
        return !origins.newlyInstalled.contains { $0.isAt(path) }
    }

    private func filesOfServices(in folder: String, on machine: String, outside pathsInUse: Set<String>)
        -> [LabFile]
    {
        let subfoldersInUse = pathsInUse.filter { $0.isAt(folder) }
        return data.files.filter { file in
            guard file.machine == machine, file.path.isAt(folder), !file.services.isEmpty else {
                return false
            }
            return !subfoldersInUse.contains(where: file.path.isAt)
        }
    }
}
