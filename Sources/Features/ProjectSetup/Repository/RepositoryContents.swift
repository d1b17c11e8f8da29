import DrillManifest
import Foundation
import Runbooks
import StrictYAML

/// The inventories, playbooks and runbooks in a repository, found by file names and contents; nothing in it is run.
struct RepositoryContents {
    /// The files that belong together with one inventory.
    ///
    /// Each list has the likeliest first.
    struct Project {
        let folder: String
        let playbooks: [String]
        let configuration: String?
        let requirements: [String]
    }

    /// The possible inventories, the likeliest first, including those that git ignores.
    private(set) var inventories: [InventoryCandidate] = []

    let configurations: [String]

    private let tree: WorkingTree
    private let place: String
    private let paths: [String]
    private var playbooks: [String] = []

    /// Folders that are not searched, because their files belong to a role, a test or the like, and not to the lab itself.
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
        self.tree = tree
        self.place = place
        paths = relevant(tree.paths)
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

    /// The project of an inventory: the nearest folder with playbooks, upwards from the inventory or from its `ansible.cfg`.
    func project(of inventory: String) -> Project {
        let namedBy = inventories.first { $0.path == inventory }?.namedBy
        // Several projects can share an inventory that lies above them or beside them.
        let start = inventory.isInside(place) ? (namedBy ?? inventory).parent : place
        let folder = start.upwards.first { folder in playbooks.contains { $0.isInside(folder) } } ?? start
        let own = playbooks.filter { $0.isInside(folder) }
        return Project(
            folder: folder, playbooks: own,
            configuration: namedBy ?? nearest(configurations, to: folder).first,
            requirements: nearest(paths.filter(Self.isRequirements), to: folder))
    }

    /// The Markdown files that are about recovery by their name or by a heading, the likeliest first.
    func runbooks(of project: Project) -> [String] {
        let otherProjects = Set(playbooks.map(\.parent)).subtracting(project.folder.upwards)
        let ofRoles = tree.paths.filter {
            $0.isInside(project.folder) && "/\($0)".has("/roles/") && !tree.isLink($0)
        }
        let pages = (paths + ofRoles).filter { path in
            [".md", ".markdown"].contains(where: path.lowercased().hasSuffix)
                && path.fileName != "RECOVERY_MAP.md"
                && RunbookChoice.mayBeOne(path, text: text(path))
        }
        let ranked = [["recover", "disaster"], ["runbook", "restore"], ["backup", "readme"], [""]].flatMap {
            words in
            pages.filter { !ofRoles.contains($0) && $0.lowercased().has(anyOf: words) }
        }
        let elsewhere = ranked.filter { !otherProjects.contains(where: $0.isInside) }
        return (nearest(ranked, to: project.folder) + elsewhere + pages.filter(ofRoles.contains)).distinct
    }

    /// The files that have the name of an inventory, whatever is in them.
    var namedLikeInventories: [String] {
        paths.filter { InventoryCandidate.isUsual($0.fileName) && !playbooks.contains($0) }
    }

    /// The files inside a folder, then those directly in its parent folders or in their usual subfolders, such as `docs`.
    private func nearest(_ files: [String], to folder: String) -> [String] {
        let above = folder.upwards.dropFirst().flatMap { around in
            files.filter { file in
                let isUsual = ["roles", "collections", "docs", "doc"].contains(file.parent.fileName)
                return file.parent == around || (isUsual && file.parent.parent == around)
            }
        }
        return (files.filter { $0.isInside(folder) } + above).distinct
    }

    /// A file's text as its author sees it; empty for one that is no text, or too large to have been written by hand.
    func text(_ path: String) -> String { Self.text(of: path, in: tree.folder) }

    static func text(of path: String, in folder: String) -> String {
        let file = "\(folder)/\(path)"
        let limit = path.fileName.has(anyOf: ["hosts", "inventor", ".md"]) ? 8 << 20 : 256 << 10
        var status = stat()
        guard lstat(file, &status) == 0, status.st_mode & S_IFMT == S_IFREG, status.st_size <= limit
        else { return "" }
        return (try? TextFile(file).apparentText) ?? ""
    }

    private static func isRequirements(_ path: String) -> Bool {
        path.has("requirements.y") && ["requirements.yml", "requirements.yaml"].contains(path.fileName)
    }

    private static func isPlaybook(_ text: String) -> Bool {
        guard text.has(anyOf: ["hosts:", "import_playbook:", "\"hosts\""]) else { return false }
        if text.hasPrefix("[") { return text.has(anyOf: ["\"tasks\"", "\"roles\""]) }
        // A playbook is a YAML list. One with a stray title line or a tab is broken, but counts, so that it is reported.
        let lines = text.split(whereSeparator: \.isNewline)
        return !lines.contains { $0.first?.isLetter == true && $0.contains(":") }
            && lines.contains {
                ($0.contains("hosts:") || $0.contains("import_playbook:"))
                    && $0.prefixMatch(
                        of: /([ ]{0,2}[- ] |-\s+|\t)(hosts|(ansible\.builtin\.)?import_playbook):/) != nil
            }
    }
}
