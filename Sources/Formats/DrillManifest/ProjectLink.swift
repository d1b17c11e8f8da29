import Foundation
import StrictYAML

/// The file by which a seeded clone names the project that drills it.
///
/// It is read from the clone's default branch, so that a change cannot choose another project. Until that branch has it, the
/// working tree's file is used. The gate does not use this fallback: it reads the file itself.
package enum ProjectLink {
    /// The file's path in the clone.
    package static let file = ".gate/project.yml"

    /// What to do in a folder that belongs to no project.
    package static let adviceWithoutProject =
        "run `drillctl init` in your repository; for an app of another repository's lab, run it there, "
        + "or write `project: ../NAME` into \(file)"

    /// The project's path as the file's text has it, relative to the clone.
    package static func path(in text: String) throws -> String {
        try YAMLNode(parsing: text, file: file).mapping(keys: ["project"]).require("project").string()
    }

    /// The project that a folder names; nil if it has no such file.
    ///
    /// - Parameter isProject: Whether the folder has its own profiles; if so, only a link on the default branch counts.
    static func project(namedIn folder: String, isProject: Bool) throws -> String? {
        guard let written = try? String(contentsOfFile: "\(folder)/\(file)", encoding: .utf8) else {
            return nil
        }
        let merged = try? WorkingTree.git(
            ["cat-file", "blob", "\(Branches(in: folder).base().commit):./\(file)"], in: folder)
        guard let text = merged ?? (isProject ? nil : written) else { return nil }
        return SeededClone.repository(try path(in: text), from: folder)
    }
}
