import Basics
import Foundation
package import StrictYAML

extension ProfileManifest {
    /// One entry of `images`: how an image of the user's own is built (docs/reference/bases.md).
    package struct ImageEntry: Sendable {
        /// The names that a Dockerfile has by default, in the order in which they are tried.
        package static let usualFiles = ["Dockerfile", "Containerfile"]

        package let name: ImageName
        /// The folder that the Dockerfile copies from, as `~/lab` has it; empty for the top folder.
        package let context: String
        /// The Dockerfile, as `~/lab` has it.
        package let file: String
        package let target: String?
        package let arguments: [String: String]

        /// Decodes the key, whose paths may lead into the clones of `files`.
        package static func all(in node: YAMLNode?, among files: ProfileFiles) throws -> [ImageEntry] {
            try (node?.entries() ?? []).reduce(into: []) { all, entry in
                let new = try ImageEntry(entry, among: files)
                if let old = all.first(where: { $0.name.covers(new.name) || new.name.covers($0.name) }) {
                    throw entry.keyNode.error(
                        "`\(old.name)` names this image too; give each entry its own tag")
                }
                all.append(new)
            }
        }

        private init(_ entry: YAMLMapping.Entry, among files: ProfileFiles) throws {
            guard files.tree != nil else {
                throw entry.keyNode.error("an image needs a profile in drills/ of your own repository")
            }
            name = ImageName(
                try entry.keyNode.string(
                    matching: /(?:[a-z0-9.-]+:[0-9]+\/)?[a-z0-9][a-z0-9._\/-]*(?::\w[\w.-]*)?/,
                    "an image's name, such as registry.example.org/acme/shop"))
            let keys =
                entry.value.isMapping
                ? try entry.value.mapping(keys: ["context", "file", "target", "arguments"]) : nil
            let folder = try keys?.require("context") ?? entry.value
            let context = try folder.string() == "." ? "" : Self.path(folder, among: files)
            let known = files.ownPaths + files.pathsOfClones
            guard known.contains(where: { $0.isInside(context) }) else {
                throw folder.error(
                    "`\(context)` is no folder; name a Dockerfile as {context: FOLDER, file: FILE}")
            }
            let usual = Self.usualFiles.map { context.isEmpty ? $0 : "\(context)/\($0)" }
            guard
                let file = try keys?["file"].map({ try Self.path($0, among: files) })
                    ?? usual.first(where: known.contains)
            else {
                throw folder.error(
                    "this folder has no Dockerfile; name yours as {context: FOLDER, file: FILE}")
            }
            guard known.contains(file) else { throw entry.value.error("git tracks no file `\(file)`") }
            self.context = context
            self.file = file
            target = try keys?["target"]?.string()
            arguments = try keys?["arguments"]?.stringsByKey() ?? [:]
        }

        private static func path(_ node: YAMLNode, among files: ProfileFiles) throws -> String {
            let parts = try files.pathInLab(node).split(separator: "/").filter { $0 != "." }
            guard !parts.contains("..") else { throw node.error("write this path without `..`") }
            return parts.joined(separator: "/")
        }
    }
}
