import Foundation
import StrictYAML

/// The files of a folder that git tracks or would add, as they are now; never those that it ignores.
package struct WorkingTree: Sendable {
    /// The folder on this host.
    package let folder: String
    /// The files and links, sorted and relative to the folder.
    package private(set) var paths: [String]
    /// The paths that belong to submodules.
    package let ofSubmodules: Set<String>
    /// The files that git passes through a filter such as git-crypt, so that a commit may hide what they contain here.
    package let filtered: Set<String>
    /// Those of them that count as encrypted: by default Ansible's variables, for which a sandbox has stand-ins.
    package internal(set) var withheld: Set<String>
    private var isOnlyRead = false

    /// Asks git for the files of a folder.
    ///
    /// - Throws: ``DrillError`` if the folder is in no git repository.
    package init(of folder: String) throws {
        let own = Set(try Self.list(["--cached", "--others", "--exclude-standard"], in: folder))
        let all = own.union(try Self.list(["--cached", "--recurse-submodules"], in: folder))
        self.folder = folder
        // The index still lists a file that was deleted, and it lists a submodule as a folder.
        let types = all.map { (path: $0, type: Self.type(of: "\(folder)/\($0)")) }
        let links = types.filter { $0.type == .typeSymbolicLink }.map(\.path)
        // The index also still lists the files of a folder that was replaced by a link.
        paths = (types.filter { $0.type == .typeRegular }.map(\.path) + links)
            .filter { path in !links.contains { path.hasPrefix($0 + "/") } }.sorted()
        ofSubmodules = all.subtracting(own)
        filtered = try Self.filtered(among: types.filter { $0.type == .typeRegular }.map(\.path), in: folder)
        withheld = filtered.filter { $0.contains(/(^|\/)((group_|host_)?vars|defaults)\//) }
    }

    /// The files at or below a path.
    package func paths(at path: String) -> [String] {
        paths.filter { $0 == path || $0.hasPrefix(path + "/") }
    }

    /// The files that git ignores and whose paths match one of some patterns, in which `*` stands for anything.
    package func ignored(matching patterns: [String]) throws -> [String] {
        guard !patterns.isEmpty else { return [] }
        return try Self.list(["--others", "--ignored", "--exclude-standard", "--"] + patterns, in: folder)
            .filter { Self.type(of: "\(folder)/\($0)") == .typeRegular }
    }

    /// Whether git would ignore a file or a folder, which need not exist.
    package func ignores(_ path: String) -> Bool {
        (try? Self.git(["check-ignore", "--", path, "\(path)/"], in: folder)) != nil
    }

    /// The same tree, reduced to the named files.
    package func keeping(_ named: [String]) -> WorkingTree {
        var tree = self
        tree.paths = paths.filter(Set(named).contains)
        return tree
    }

    /// The same tree for a copy that is only read, in which a file past the limit of the readers costs nothing.
    package var forReading: WorkingTree {
        var tree = self
        tree.isOnlyRead = true
        return tree
    }

    /// Whether one of ``paths`` is a symbolic link.
    package func isLink(_ path: String) -> Bool { Self.type(of: "\(folder)/\(path)") == .typeSymbolicLink }

    /// Whether a file is encrypted as a whole, by Ansible Vault or as one of ``withheld``.
    package func isEncrypted(_ path: String) -> Bool {
        if withheld.contains(path) { return true }
        let mark = Data("$ANSIBLE_VAULT;".utf8)
        guard !isLink(path), let file = FileHandle(forReadingAtPath: "\(folder)/\(path)") else {
            return false
        }
        return (try? file.read(upToCount: mark.count)) == mark
    }

    /// Copies the files into a folder; links stay links, and links that lead outside are left out.
    ///
    /// The password of Ansible Vault never enters a sandbox, so an encrypted file arrives without variables.
    ///
    /// - Parameters:
    ///   - more: Further files to copy, which git ignores.
    ///   - addresses: IPv4 addresses and `/24` networks to replace in text files, with what stands for each.
    ///   - everyLink: Whether links that lead outside are copied too, as a commit would have them.
    ///
    /// A file that has an entry in `texts` gets that content, also one that the tree lacks.
    package func copy(
        to target: String, and more: [String] = [], replacing addresses: [String: String] = [:],
        everyLink: Bool = false, texts: [String: String] = [:]
    ) throws {
        let files = FileManager.default
        try files.createDirectory(atPath: target, withIntermediateDirectories: true)
        var folders: Set<Substring> = []
        for path in Set(paths + more + texts.keys) where everyLink || !isLink(path) || !leadsOutside(path) {
            try Task.checkCancellation()
            let copy = "\(target)/\(path)"
            if let slash = path.lastIndex(of: "/"), folders.insert(path[..<slash]).inserted {
                try files.createDirectory(
                    atPath: "\(target)/\(path[..<slash])", withIntermediateDirectories: true)
            }
            if let text = texts[path] ?? (isEncrypted(path) ? emptyText(for: path) : nil) {
                try Data(text.utf8).write(to: URL(filePath: copy))
            } else if isOnlyRead, Self.isLargeData("\(folder)/\(path)") {
                // A hole of this size takes no room, and a reader that needs the file still names its limit.
                try Data().write(to: URL(filePath: copy))
                truncate(copy, off_t(YAMLLimits.bytes + 1))
            } else {
                try files.copyItem(atPath: "\(folder)/\(path)", toPath: copy)
                if !addresses.isEmpty, !isLink(path) { try Self.replace(addresses, in: URL(filePath: copy)) }
            }
        }
    }

    private static func isLargeData(_ file: String) -> Bool {
        var status = stat()
        return lstat(file, &status) == 0 && status.st_size > YAMLLimits.bytes && status.st_mode & S_IXUSR == 0
    }

    /// A filtered file may also be a chart's template, where `{}` would be an object without a kind.
    private func emptyText(for path: String) -> String {
        withheld.contains(path) && !path.hasSuffix(".json") ? "" : "{}\n"
    }

    private static func replace(_ addresses: [String: String], in file: URL) throws {
        let data = try Data(contentsOf: file)
        guard addresses.keys.contains(where: { data.range(of: Data($0.utf8)) != nil }), !data.contains(0),
            let text = String(validating: data, as: UTF8.self)
        else { return }
        let replaced = text.replacing(/([0-9]+(?:\.[0-9]+)+)(\/24)?/) {
            addresses[String($0.0)] ?? (addresses[String($0.1)] ?? String($0.1)) + ($0.2 ?? "")
        }
        try Data(replaced.utf8).write(to: file)
    }

    /// The path of a file in the `.git` folder, which belongs to this clone alone.
    package func privateFile(_ name: String) throws -> String {
        let folder = try Self.git(["rev-parse", "--absolute-git-dir"], in: folder)
        return "\(folder.trimmingCharacters(in: .newlines))/\(name)"
    }

    /// The top folder of the repository around a folder.
    ///
    /// - Throws: ``DrillError`` if there is none.
    package static func top(around folder: String) throws -> String {
        try git(["rev-parse", "--show-toplevel"], in: folder).trimmingCharacters(in: .newlines)
    }

    private static func type(of path: String) -> FileAttributeType? {
        // FileManager would also look up the owner and the group, which takes most of the time in a large tree.
        var status = stat()
        guard lstat(path, &status) == 0 else { return nil }
        switch status.st_mode & S_IFMT {
        case S_IFREG: return .typeRegular
        case S_IFLNK: return .typeSymbolicLink
        default: return .typeUnknown
        }
    }

    private static func list(_ options: [String], in folder: String) throws -> [String] {
        try git(["ls-files", "-z"] + options, in: folder).split(separator: "\0").map(String.init)
    }

    /// Runs git in a folder that must be in a repository, and returns the output.
    static func git(_ arguments: [String], input: String? = nil, in folder: String) throws -> String {
        do throws(Git.Failure) {
            return String(decoding: try Git(in: folder).data(arguments, input: input), as: UTF8.self)
        } catch {
            throw DrillError(
                "git cannot list the files of \(folder)", lastSeen: error.said,
                next: "work in a git repository (git init): git decides which files a sandbox may see")
        }
    }
}
