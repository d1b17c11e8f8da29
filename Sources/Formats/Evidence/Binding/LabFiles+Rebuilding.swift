import Foundation
import StrictYAML

extension LabFiles {
    /// The files that provisioning could read, so that an edit of one rebuilds the lab.
    ///
    /// What only drills and people read is left out, unless a play names it.
    package struct Rebuilding: Sendable {
        /// The files that would be left out if no play named them.
        package fileprivate(set) var named: Set<String> = []
        /// Files that provisioning does not read, and folders with all that is in them.
        fileprivate let excluded: [String]
        fileprivate let isUsers: Bool

        /// Whether an edit of this file rebuilds the lab; the file need not exist.
        package func includes(_ path: String) -> Bool {
            guard !named.contains(path) else { return true }
            guard !path.lies(in: excluded) else { return false }
            guard !isUsers else {
                // The tools are part of the image's key, and the first run writes their lock file.
                return !path.hasSuffix("tools.lock") && (!path.hasSuffix(".md") || path.isCopiedByRoles)
            }
            let top = path.prefix { $0 != "/" }
            return top != "mine" && !top.hasPrefix(".") && !top.hasSuffix("~") && !top.hasSuffix(".md")
        }
    }

    /// The manifest keys that name no file for provisioning; all others are searched, which is safe for new keys.
    private static let otherKeys = [
        "root", "production", "runbook", "probes", "logs", "baseline", "stores", "drills", "changes",
        "logins",
    ]

    /// Finds the files that rebuild the lab.
    ///
    /// - Parameter forDrills: More files and folders to leave out, which only a decoded manifest shows.
    package func rebuilding(besides forDrills: [String] = []) -> Rebuilding {
        let keys = Self.code(of: manifest, withGates: false)
        let file = beside(ProfileMaterials.manifest)
        var found = Rebuilding(excluded: forDrills + ofDrills(unlessIn: keys), isUsers: materials.isUsers)
        let all = paths + links.keys
        let words = Self.fileNames(in: code(of: all.filter(found.includes), withGates: false) + [keys])
        found.named = Set(all.filter { $0 != file && words.contains($0.fileName) && !found.includes($0) })
        return found
    }

    /// The files and folders that only describe drills, without the folders whose paths appear in `code`.
    package func ofDrills(unlessIn code: String) -> [String] {
        var found = [ProfileMaterials.manifest, "parity.yml"].map(beside)
        found += Self.drillFolders.map(beside).filter { !code.contains("\($0)/") }
        if materials.isUsers { found += materials.root == "" ? [".gate", "evidence"] : [".gate"] }
        return found
    }

    /// The texts of these files that can refer to other files: YAML, and the targets of links.
    func code(of files: [String], withGates: Bool) -> [String] {
        files.compactMap { path in
            if let target = links[path] { return target }
            guard path.hasSuffix(".yml") || path.hasSuffix(".yaml"), let text = read(path) else { return nil }
            let parts = materials.path(path).split(separator: "/")
            guard parts.count == 3, parts[0] == "drills", parts[2] == ProfileMaterials.manifest else {
                return text
            }
            return Self.code(of: try? YAMLNode(parsing: text, file: path), withGates: withGates)
        }
    }

    private static func code(of manifest: YAMLNode?, withGates: Bool) -> String {
        ((try? manifest?.entries()) ?? []).filter {
            !otherKeys.contains($0.key) && (withGates || $0.key != "gates")
        }
        .map(\.value.canonicalText).joined(separator: "\n")
    }

    /// The words outside comments that may be names of files.
    private static func fileNames(in texts: [String]) -> Set<Substring> {
        let separators = Set(" \t\r\"'/=:,[]{}()".utf8)
        var words: Set<Substring> = []
        for line in texts.lazy.flatMap({ $0.utf8.split(separator: UInt8(ascii: "\n")) }) {
            let code = line.split(whereSeparator: separators.contains).prefix {
                $0.first != UInt8(ascii: "#")
            }
            words.formUnion(code.filter { $0.contains(UInt8(ascii: ".")) }.map(Substring.init))
        }
        return words
    }
}
