import Foundation
package import Runbooks
package import StrictYAML

/// The files in a profile's folder or under its `root`; the manifest may name no file outside them.
///
/// A verdict is bound to this folder, so a file outside it could change without outdating anything.
package struct ProfileFiles: Sendable {
    /// The folder on this host.
    package let folder: String

    /// In a user's own repository, the files that a sandbox may see; nil if it sees the folder as it is.
    package private(set) var tree: WorkingTree?

    /// The other repositories that its manifest seeds, once ``withClones(of:original:copies:)`` has found them.
    package internal(set) var clones: [Clone] = []

    /// Names a profile's folder.
    package init(folder: String) { self.folder = folder }

    /// Finds the files of the profile in `folder`; in a user's own repository, `root` may name the top folder instead.
    init(ofProfile folder: String, root: YAMLNode?) throws {
        let own = URL(filePath: folder).standardizedFileURL
        guard own.deletingLastPathComponent().lastPathComponent == "drills" else {
            if let root {
                throw root.error("only a profile in drills/ of your own repository can have a root")
            }
            self.init(folder: folder)
            return
        }
        let way = try root?.choice("root", among: [".", "../.."]) ?? "."
        self.init(folder: own.appending(path: way).standardized.path)
        tree = try WorkingTree(of: self.folder)
    }

    /// The path that a node names, relative to the folder.
    ///
    /// - Throws: `YAMLError` if it leaves the folder or does not exist, with the nearest name that does.
    package func path(_ node: YAMLNode) throws -> String {
        let written = try node.string()
        // Such a value is reported with the manifest's other TODOs, and stops a run as they do.
        return written.hasPrefix("TODO:") ? written : try path(written, at: node, followsLinks: tree != nil)
    }

    /// Decodes the `runbook` key, and checks that the files that it names exist.
    package func runbook(_ node: YAMLNode?, near document: YAMLNode) throws -> RunbookSettings {
        var settings = try node.map(RunbookSettings.init) ?? RunbookSettings()
        try settings.lab.read(document.anyMapping(), in: folder)
        // The gate reads these from a commit, where a link is only the name of its target.
        for file in [settings.path] + settings.filesFromManifest {
            _ = try path(file, at: node ?? document, followsLinks: false)
        }
        return settings
    }

    private func path(_ written: String, at node: YAMLNode, followsLinks: Bool) throws -> String {
        let parts = written.split(separator: "/").filter { $0 != "." }.map(String.init)
        guard !written.hasPrefix("/"), !parts.isEmpty, !parts.contains("..") else {
            throw node.error("`\(written)` is not inside the profile's folder; name it relative to that")
        }
        guard parts[0] != "mine" || tree != nil else {
            throw node.error("`\(written)` is in `mine`, which git ignores and which is empty in drills")
        }
        var place = folder
        for part in parts {
            let names = (try? FileManager.default.contentsOfDirectory(atPath: place)) ?? []
            guard names.contains(part) else {
                let nearest = NearestName.to(part, among: names).map { "; did you mean `\($0)`?" }
                throw node.error("`\(written)` does not exist\(nearest ?? "")")
            }
            place += "/" + part
            guard (try? FileManager.default.destinationOfSymbolicLink(atPath: place)) != nil else { continue }
            guard followsLinks else {
                throw node.error(
                    "`\(written)` goes through a symbolic link, and a verdict cannot be bound to a link")
            }
            guard tree?.leadsOutside(parts.joined(separator: "/")) == false else {
                throw node.error(
                    "`\(written)` goes through a symbolic link out of the repository, which is never followed"
                )
            }
        }
        let path = parts.joined(separator: "/")
        guard tree?.paths(following: path).isEmpty != true else {
            throw node.error(
                "git ignores `\(written)`, so no sandbox sees it; if it has no secret, `git add --force` it"
            )
        }
        return path
    }
}
