import Basics

extension Effect {
    /// If the folder of one program has more effects than this, they are joined into one effect.
    private static let mostEffectsOfAProgram = 8

    /// Joins the effects on all files of an upgraded program, so that they do not hide the other effects.
    ///
    /// A folder is taken for a program's folder if it is outside `/etc` and had no data before the change. The change
    /// must also have edited something in it, and not only added or removed files.
    package static func joiningPrograms(_ effects: [Effect], besides data: DataItems) -> [Effect] {
        var dataFolders: Set<String> = []
        for file in data.files {
            for folder in folders(around: file.path) { dataFolders.insert("\(file.machine):\(folder)") }
        }
        let effectsByFolder = Dictionary(grouping: effects) { $0.programFolder(outside: dataFolders) }
        let effectsByProgram = effectsByFolder.filter { folder, effectsInFolder in
            guard folder != nil, effectsInFolder.count > mostEffectsOfAProgram else { return false }
            return effectsInFolder.contains { $0.kind == .changed }
        }
        let others = effects.filter { effectsByProgram[$0.programFolder(outside: dataFolders)] == nil }
        let joined = effectsByProgram.values.map(Effect.init(joining:)).sorted { $0.what < $1.what }
        return others + joined
    }

    /// Returns the outermost folder that contains this effect's file and contains no data, such as `app:/opt/wiki`.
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
        let verbs: KeyValuePairs<Kind, String> = [.changed: "changed", .added: "added", .removed: "removed"]
        var counts: [String] = []
        for (kind, verb) in verbs {
            let count = files.count { $0.kind == kind }
            if count > 0 { counts.append("\(count.withCommas) \(verb)") }
        }
        let folder = LabSurvey.Item(.folder, sharedPath ?? "/", in: first.place)
        self.init(.changed, folder, "files and folders: \(counts.joined(separator: ", "))")
        count = files.count
    }

    /// Returns the folders around a path, and then the path itself: `/a/b/c` gives `/a`, `/a/b` and `/a/b/c`.
    private static func folders(around path: String) -> [String] {
        let names = path.split(separator: "/")
        return names.indices.map { last in "/" + names[...last].joined(separator: "/") }
    }
}
