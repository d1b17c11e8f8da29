import Foundation
import StrictYAML

/// The file by which a seeded clone names the project that drills it.
///
/// It is read from the clone's base, so that a change cannot choose another project.
package enum ProjectLink {
    /// Its path in the clone.
    package static let file = ".gate/project.yml"

    /// The project's path as the file's text has it, relative to the clone.
    package static func path(in text: String) throws -> String {
        try YAMLNode(parsing: text, file: file).mapping(keys: ["project"]).require("project").string()
    }

    /// The project that a folder names; nil if it has no such file.
    ///
    /// - Throws: ``DrillError`` if only a change has the file.
    static func project(namedIn folder: String) throws -> String? {
        guard FileManager.default.fileExists(atPath: "\(folder)/\(file)") else { return nil }
        let base = try Branches(in: folder).base()
        guard let text = try? WorkingTree.git(["cat-file", "blob", "\(base.commit):./\(file)"], in: folder)
        else {
            throw DrillError(
                "\(base.name) of \(folder) has no \(file), and the gate reads that file only from the base",
                next: "merge that file into the base branch first")
        }
        return SeededClone.repository(try path(in: text), from: folder)
    }
}
