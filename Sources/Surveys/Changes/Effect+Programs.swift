import Basics

extension Effect {
    /// With more effects than this in the folders of one program, they are one effect.
    private static let mostOfAProgram = 8

    /// Gives all files of an upgraded program one line, so that they do not crowd out the other effects.
    ///
    /// A program is a folder outside `/etc` that has no data of the base, and in which the change has edited files.
    package static func joiningPrograms(_ effects: [Effect], besides data: DataItems) -> [Effect] {
        let withData = Set(
            data.files.flatMap { file in folders(around: file.path).map { "\(file.machine):\($0)" } })
        func program(of effect: Effect) -> String? {
            let item = effect.item
            guard item.kind.isInFolder, item.name.hasPrefix("/"), !item.name.isAt("/etc") else { return nil }
            // A folder such as /opt has many programs.
            let candidates = folders(around: item.name).dropFirst().map { "\(item.place):\($0)" }
            return candidates.first { !withData.contains($0) }
        }
        let programs = Dictionary(grouping: effects, by: program).filter { folder, own in
            folder != nil && own.count > mostOfAProgram && own.contains { $0.kind == .changed }
        }
        let joined = programs.values.map(Effect.init(joining:)).sorted { $0.what < $1.what }
        return effects.filter { programs[program(of: $0)] == nil } + joined
    }

    /// One effect for the innermost folder that has all of some files.
    private init(joining files: [Effect]) {
        let first = files[0].item
        let shared = Self.folders(around: first.name).last { folder in
            files.allSatisfy { $0.item.name.isAt(folder) }
        }
        let verbs: KeyValuePairs<Kind, String> = [.changed: "changed", .added: "added", .removed: "removed"]
        let counts = verbs.compactMap { kind, verb in
            let count = files.count { $0.kind == kind }
            return count > 0 ? "\(count.withCommas) \(verb)" : nil
        }
        self.init(
            .changed, LabSurvey.Item(.folder, shared ?? "/", in: first.place),
            "files and folders: \(counts.joined(separator: ", "))")
        count = files.count
    }

    /// The outermost first, and the path itself last.
    private static func folders(around path: String) -> [String] {
        let names = path.split(separator: "/")
        return names.indices.map { "/" + names[...$0].joined(separator: "/") }
    }
}
