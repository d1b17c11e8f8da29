import Basics

extension Effect {
    private static let mostEffectsListedForAProgram = 8

    /// Joins the many file changes of a program's upgrade into one effect, to keep the report short.
    ///
    /// - Parameter data: The data before the change. A folder with data in it never counts as a program's folder.
    package static func joiningPrograms(_ effects: [Effect], besides data: DataItems) -> [Effect] {
        let dataFolders = pathsLeading(to: data.files)
        let effectsByFolder = Dictionary(grouping: effects) { $0.programFolder(outside: dataFolders) }
        let upgrades = effectsByFolder.filter { folder, effectsInFolder in
            folder != nil && looksLikeUpgrade(effectsInFolder)
        }
        let others = effects.filter { upgrades[$0.programFolder(outside: dataFolders)] == nil }
        let joined = upgrades.values.map(Effect.init(joining:)).sorted { $0.what < $1.what }
        return others + joined
    }

    private static func pathsLeading(to files: [LabFile]) -> Set<String> {
        var result: Set<String> = []
        for file in files {
            for path in prefixes(of: file.path) { result.insert("\(file.machine):\(path)") }
        }
        return result
    }

    /// An upgrade edits at least one file, while an installation or a removal edits none.
    private static func looksLikeUpgrade(_ effectsInFolder: [Effect]) -> Bool {
        let affectsManyFiles = effectsInFolder.count > mostEffectsListedForAProgram
        return affectsManyFiles && effectsInFolder.contains { $0.kind == .changed }
    }

    /// Guesses the folder of the program that this effect's file belongs to, such as `app:/opt/wiki`.
    ///
    /// It picks the outermost folder without data. It returns nil if there is none, or if the file is in `/etc`.
    private func programFolder(outside dataFolders: Set<String>) -> String? {
        guard item.kind.isInFolder, item.name.hasPrefix("/"), !item.name.isAt("/etc") else { return nil }
        // A top folder such as /opt is shared by many programs. So one program's folder is deeper, such as /opt/wiki.
        let pathsBelowTopFolder = Self.prefixes(of: item.name).dropFirst().map { "\(item.place):\($0)" }
        return pathsBelowTopFolder.first { !dataFolders.contains($0) }
    }

    private init(joining files: [Effect]) {
        let first = files[0].item
        let sharedPath = Self.prefixes(of: first.name).last { folder in
            files.allSatisfy { file in file.item.name.isAt(folder) }
        }
        let folder = LabSurvey.Item(.folder, sharedPath ?? "/", in: first.place)
        self.init(.changed, folder, "files and folders: \(Self.countsByKind(of: files))")
        count = files.count
    }

    private static func countsByKind(of effects: [Effect]) -> String {
        let verbs: KeyValuePairs<Kind, String> = [.changed: "changed", .added: "added", .removed: "removed"]
        var counts: [String] = []
        for (kind, verb) in verbs {
            let count = effects.count { $0.kind == kind }
            if count > 0 { counts.append("\(count.withCommas) \(verb)") }
        }
        return counts.joined(separator: ", ")
    }

    /// Returns every prefix of a path: `/a/b/c` gives `/a`, `/a/b` and `/a/b/c`.
    private static func prefixes(of path: String) -> [String] {
        let names = path.split(separator: "/")
        return names.indices.map { last in "/" + names[...last].joined(separator: "/") }
    }
}
