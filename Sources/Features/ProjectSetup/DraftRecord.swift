import Boundary
import DrillManifest
import Foundation
import Machines

/// The digests of the files that `drillctl init` has written for a profile, so that it can rewrite them and lose no edit.
///
/// The record is kept in git's own folder, because it is true only for this clone.
struct DraftRecord {
    private let tree: WorkingTree
    private let file: URL
    private let digests: [String: String]

    init(of profile: String, in tree: WorkingTree) throws {
        self.tree = tree
        file = URL(filePath: try tree.privateFile("drillctl-draft-\(profile).json"))
        digests = (try? JSONDecoder().decode([String: String].self, from: Data(contentsOf: file))) ?? [:]
    }

    /// The files that are still as they were written.
    var unedited: [String] { digests.filter { digest(of: $0.key) == $0.value }.keys.sorted() }

    /// Whether `init` has written this file, even if it was edited or deleted since.
    func has(_ path: String) -> Bool { digests[path] != nil }

    /// Records these files as they are now, and no others.
    func save(_ paths: [String]) throws {
        try JSONEncoder().encode(paths.reduce(into: [String: String]()) { $0[$1] = digest(of: $1) }).write(
            to: file)
    }

    private func digest(of path: String) -> String? {
        var key = CacheKey()
        return (try? key.add(path, file: "\(tree.folder)/\(path)")).map { key.digest }
    }
}
