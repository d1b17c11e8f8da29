import Basics

extension Effect {
    /// The most effects that are listed one by one for the folder of one program.
    private static let mostEffectsOfAProgram = 8

    /// Joins the effects on all files of an upgraded program, so that they do not hide the other effects.
    ///
    /// A folder counts as a program if it is outside `/etc`, had no data before the change, and has edited files.
    package static func joiningPrograms(_ effects: [Effect], besides data: DataItems) -> [Effect] {
        var dataFolders: Set<String> = []
        for file in data.files {
            for folder in folders(around: file.path) { dataFolders.insert("\(file.machine):\(folder)") }
        }
        let effectsByFolder = Dictionary(grouping: effects) { $0.programFolder(outside: dataFolders) }
        let programs = effectsByFolder.filter { folder, effectsInFolder in
            guard folder != nil, effectsInFolder.count > mostEffectsOfAProgram else { return false }
            return effectsInFolder.contains { $0.kind == .changed }
        }
        let others = effects.filter { programs[$0.programFolder(outside: dataFolders)] == nil }
        let joined = programs.values.map(Effect.init(joining:)).sorted { $0.what < $1.what }
        return others + joined
    }

    /// Returns the outermost folder around this effect's file that has no data, such as `app:/opt/wiki`.
    private func programFolder(outside dataFolders: Set<String>) -> String? {
        guard item.kind.isInFolder, item.name.hasPrefix("/"), !item.name.isAt("/etc") else { return nil }
        // The top folder is skipped, because a folder such as /opt contains many programs.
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
