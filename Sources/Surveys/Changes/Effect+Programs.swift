import Basics

extension Effect {
    /// If the folder of one program has more effects than this, they are joined into one effect.
    private static let mostEffectsOfAProgram = 8

    /// Joins the many effects in the folder of an upgraded program into one, so that they do not hide the other effects.
    ///
    /// - Parameter data: The data before the change. A folder that contains any of it is not a program's folder.
    package static func joiningPrograms(_ effects: [Effect], besides data: DataItems) -> [Effect] {
        let dataFolders = foldersContaining(data.files)
        let effectsByFolder = Dictionary(grouping: effects) { $0.programFolder(outside: dataFolders) }
        let upgrades = effectsByFolder.filter { folder, effectsInFolder in
            folder != nil && looksLikeUpgrade(effectsInFolder)
        }
        let others = effects.filter { upgrades[$0.programFolder(outside: dataFolders)] == nil }
        let joined = upgrades.values.map(Effect.init(joining:)).sorted { $0.what < $1.what }
        return others + joined
    }

    /// Returns the paths of the files and of all folders around them, each with its machine, such as `app:/srv/album`.
    private static func foldersContaining(_ files: [LabFile]) -> Set<String> {
        var result: Set<String> = []
        for file in files {
            for folder in folders(around: file.path) { result.insert("\(file.machine):\(folder)") }
        }
        return result
    }

    /// Whether a folder has many effects, and at least one of them is an edit and not an addition or a removal.
    private static func looksLikeUpgrade(_ effectsInFolder: [Effect]) -> Bool {
        effectsInFolder.count > mostEffectsOfAProgram && effectsInFolder.contains { $0.kind == .changed }
    }

    /// Returns the outermost folder that contains this effect's file and contains no data, such as `app:/opt/wiki`.
    ///
    /// The result is nil if there is no such folder, if the item has no absolute path, or if it is in `/etc`.
    private func programFolder(outside dataFolders: Set<String>) -> String? {
        guard item.kind.isInFolder, item.name.hasPrefix("/"), !item.name.isAt("/etc") else { return nil }
        // The first folder of the path is skipped, because a folder such as /opt contains many programs.
        let candidates = Self.folders(around: item.name).dropFirst().map { "\(item.place):\($0)" }
        return candidates.first { !dataFolders.contains($0) }
    }

    /// Creates one effect for the innermost folder that contains all the given files.
    private init(joining files: [Effect]) {
        let first = files[0].item
        let sharedPath = Self.folders(around: first.name).last { folder in
            files.allSatisfy { file in file.item.name.isAt(folder) }
        }
        let folder = LabSurvey.Item(.folder, sharedPath ?? "/", in: first.place)
        self.init(.changed, folder, "files and folders: \(Self.countsByKind(of: files))")
        count = files.count
    }

    /// Says how many effects there are of each kind, such as `9 changed, 2 removed`.
    private static func countsByKind(of effects: [Effect]) -> String {
        let verbs: KeyValuePairs<Kind, String> = [.changed: "changed", .added: "added", .removed: "removed"]
        var counts: [String] = []
        for (kind, verb) in verbs {
            let count = effects.count { $0.kind == kind }
            if count > 0 { counts.append("\(count.withCommas) \(verb)") }
        }
        return counts.joined(separator: ", ")
    }

    /// Returns the folders around a path, and then the path itself: `/a/b/c` gives `/a`, `/a/b` and `/a/b/c`.
    private static func folders(around path: String) -> [String] {
        let names = path.split(separator: "/")
        return names.indices.map { last in "/" + names[...last].joined(separator: "/") }
    }
}
