import DrillManifest
import Foundation
import Runbooks

/// What a repository holds, seen from one of its folders, as far as names and texts tell; nothing in it is run.
struct RepositoryContents {
    /// The files that belong together with one inventory.
    ///
    /// Each list has the likeliest first.
    struct Project {
        let folder: String
        let playbooks: [String]
        let configuration: String?
        let requirements: [String]
        let runbooks: [String]
    }

    /// The likeliest first, whether git ignores them or not.
    private(set) var inventories: [InventoryCandidate] = []

    private let tree: WorkingTree
    private let place: String
    private let paths: [String]
    private let configurations: [String]
    private var playbooks: [String] = []

    /// Folders whose files belong to something else than the lab itself.
    private static let aside: Set<Substring> = [
        "roles", "molecule", "tests", "test", "ansible_collections", "node_modules", "site-packages",
        "drills", "group_vars", "host_vars", "templates", "files",
    ]

    /// Looks at a tree from the folder `place` in it.
    init(of tree: WorkingTree, from place: String = "") throws {
        func relevant(_ paths: [String]) -> [String] {
            paths.filter { path in
                let folders = path.relative(to: place).split(separator: "/").dropLast()
                let own = folders.last == "roles" && Self.isRequirements(path) ? folders.dropLast() : folders
                return !own.contains { Self.aside.contains($0) || $0.hasPrefix(".") } && !tree.isLink(path)
                    && !tree.ofSubmodules.contains(path)
            }.map { ($0.depth, $0) }.sorted(by: <).map(\.1)
        }
        (self.tree, self.place, paths) = (tree, place, relevant(tree.paths))
        let all = paths + relevant(try tree.ignored(matching: ["*ansible.cfg", "*hosts*", "*inventor*"]))
        configurations = relevant(all.filter { "/\($0)".hasSuffix("/ansible.cfg") })
        playbooks = try paths.filter {
            try Task.checkCancellation()
            return ($0.hasSuffix(".yml") || $0.hasSuffix(".yaml")) && Self.isPlaybook(text($0))
        }

        let configured = configurations.flatMap { file in
            InventoryCandidate.named(by: file, in: tree, from: place)
        }
        let found = try all.filter { path in
            !playbooks.contains(path) && !configured.contains { $0.path == path || path.isInside($0.path) }
        }.compactMap {
            try Task.checkCancellation()
            return InventoryCandidate($0, from: place, text: text)
        }
        let sorted = (configured + found).sorted()
        inventories = sorted.map(\.path).distinct.compactMap { path in sorted.first { $0.path == path } }
    }

    /// The project of an inventory: the nearest folder around it, or around the `ansible.cfg` that names it, with playbooks.
    func project(of inventory: String) -> Project {
        let namedBy = inventories.first { $0.path == inventory }?.namedBy
        // Several projects can share an inventory that lies above them or beside them.
        let start = inventory.isInside(place) ? (namedBy ?? inventory).parent : place
        let folder = start.upwards.first { folder in playbooks.contains { $0.isInside(folder) } } ?? start
        let own = playbooks.filter { $0.isInside(folder) }
        /// The project's own, then those in the folders around it and in their usual subfolders.
        func nearest(_ files: [String]) -> [String] {
            let above = folder.upwards.dropFirst().flatMap { around in
                files.filter { file in
                    let isUsual = ["roles", "collections", "docs", "doc"].contains(file.parent.fileName)
                    return file.parent == around || (isUsual && file.parent.parent == around)
                }
            }
            return (files.filter { $0.isInside(folder) } + above).distinct
        }
        let otherProjects = Set(playbooks.map(\.parent)).subtracting(folder.upwards)
        let pages = paths.filter { $0.lowercased().hasSuffix(".md") && $0 != "RECOVERY_MAP.md" }
        let runbooks = [["recover", "disaster"], ["runbook", "restore"], ["backup", "readme"]]
            .flatMap { words in pages.filter { $0.lowercased().has(anyOf: words) } }.filter {
                text($0).has("```")
            }
        return Project(
            folder: folder, playbooks: own, configuration: namedBy ?? nearest(configurations).first,
            requirements: nearest(paths.filter(Self.isRequirements)),
            runbooks: (nearest(runbooks) + runbooks.filter { !otherProjects.contains(where: $0.isInside) })
                .distinct)
    }

    /// A file's text; empty for one that is no text, or too large to have been written by hand.
    func text(_ path: String) -> String {
        let file = "\(tree.folder)/\(path)"
        var status = stat()
        guard lstat(file, &status) == 0, status.st_mode & S_IFMT == S_IFREG, status.st_size <= 256 << 10
        else { return "" }
        return (try? String(contentsOfFile: file, encoding: .utf8)) ?? ""
    }

    private static func isRequirements(_ path: String) -> Bool {
        path.has("requirements.y") && ["requirements.yml", "requirements.yaml"].contains(path.fileName)
    }

    private static func isPlaybook(_ text: String) -> Bool {
        guard text.has(anyOf: ["hosts:", "import_playbook:"]) else { return false }
        let lines = text.split(whereSeparator: \.isNewline)
        return !lines.contains { $0.first?.isLetter == true }
            && lines.contains {
                ($0.contains("hosts:") || $0.contains("import_playbook:"))
                    && $0.prefixMatch(of: /[ ]{0,2}[- ] (hosts|(ansible\.builtin\.)?import_playbook):/) != nil
            }
    }
}
