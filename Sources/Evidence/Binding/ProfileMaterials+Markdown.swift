import Foundation
import StrictYAML

extension ProfileMaterials {
    /// The keys of a manifest under which a Markdown file is read whole, unlike under `runbook`.
    private static let readingKeys = ["provision", "afterBoot", "gates"]

    /// The Markdown files of a user's repository that a lab may read, and that verdicts are bound to like any other.
    ///
    /// These are the ones in a folder `files` or `templates`, and those whose name is in a YAML file or in a link. That
    /// must cover all Markdown in a checkpoint's key, or the gate would call a change of the lab harmless.
    ///
    /// - Parameters:
    ///   - paths: The regular files, relative to the project's top folder.
    ///   - links: The targets of the symbolic links, by their paths.
    ///   - read: The text of a YAML file; it may be nil for one that names no Markdown file.
    package func markdownInputs(
        among paths: [String], links: [String: String], reading read: (String) -> String?
    )
        -> Set<String>
    {
        guard isUsers else { return [] }
        let yaml = paths.filter { contains($0) && ($0.hasSuffix(".yml") || $0.hasSuffix(".yaml")) }
        let texts = yaml.compactMap { path in read(path).map { Self.code(of: $0, at: path) } }
        let lines = (texts + links.filter { $0.key.hasPrefix(path("")) }.values).flatMap {
            $0.split(whereSeparator: \.isNewline).filter { $0.contains(".md") }
        }
        return Set(
            paths.filter { file in
                let parts = file.split(separator: "/")
                guard file.hasPrefix(path("")), let name = parts.last, name.hasSuffix(".md") else {
                    return false
                }
                return parts.contains("files") || parts.contains("templates")
                    || lines.contains { $0.contains(name) }
            })
    }

    /// The part of a YAML file that can lead to another file.
    private static func code(of text: String, at path: String) -> String {
        guard text.contains(".md") else { return "" }
        guard path.hasPrefix("drills/"), path.hasSuffix("/\(manifest)") else {
            return text.replacing(/(?m)(^|[ \t])#.*/, with: "")
        }
        let keys = try? YAMLNode(parsing: text, file: path).anyMapping()
        return readingKeys.compactMap { keys?[$0]?.canonicalText }.joined(separator: "\n")
    }
}
