import Basics
import Foundation

/// Files under git-crypt, transcrypt and the like, which are secret although the working tree has them in clear.
extension WorkingTree {
    /// Asks git which of some files have a filter; that of Git LFS hides nothing, and does not count.
    package static func filtered(among paths: [String], in folder: String) throws -> Set<String> {
        let input = paths.map { $0 + "\0" }.joined()
        let fields = try git(["check-attr", "-z", "--stdin", "filter"], input: input, in: folder).utf8
            .split(separator: 0, omittingEmptySubsequences: false).map { String(Substring($0)) }
        // Each answer has the path, the attribute's name, and its value.
        return Set(
            stride(from: 2, to: fields.count, by: 3)
                .filter { !["unspecified", "unset", "set", "lfs"].contains(fields[$0]) }.map {
                    fields[$0 - 2]
                })
    }

    /// The texts of those of some files that have a filter, by path; a locked file is no text, and is left out.
    package func unlockedTexts(among paths: [String]) -> [String: String] {
        filtered.intersection(paths).reduce(into: [:]) { texts, path in
            let text = try? String(contentsOfFile: "\(folder)/\(path)", encoding: .utf8)
            if text?.utf8.contains(0) == false { texts[path] = text }
        }
    }

    /// The same tree, whose copies have nothing of any filtered file; what is drafted from one cannot reveal a secret.
    package var withholdingAllFiltered: WorkingTree {
        var tree = self
        tree.withheld = filtered
        return tree
    }
}
