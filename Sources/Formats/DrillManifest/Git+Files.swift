package import Foundation

extension Git {
    /// A file, link or submodule of a commit.
    package typealias File = (path: String, mode: Substring, id: String)

    /// The files that a commit has in the folder, limited to the paths in `places` if any are given.
    package func files(at commit: String, in places: [String] = []) throws(Failure) -> [File] {
        try entries(["ls-tree", "-r", "-z", commit, "--"] + places).compactMap { entry in
            // MODE TYPE ID<tab>PATH
            let parts = entry.split(separator: "\t", maxSplits: 1)
            let fields = parts.first?.split(separator: " ") ?? []
            guard parts.count == 2, fields.count == 3 else { return nil }
            return (String(parts[1]), fields[0], String(fields[2]))
        }
    }

    /// HEAD's content of each unedited file under `places` whose bytes on disk differ from it; empty without a commit.
    ///
    /// Git converts line endings and runs filters, such as that of LFS. The gate sees only the stored content, so evidence
    /// must refer to that content.
    package func storedContents(at places: [String]) -> [String: Data] {
        guard !places.isEmpty, let all = try? files(at: "HEAD", in: places),
            let edited = try? entries([
                "diff", "--name-only", "--no-renames", "--relative", "-z", "HEAD", "--",
            ]),
            let marks = try? entries(["ls-files", "-v", "-z"])
        else { return [:] }
        // Git does not see edits to a file marked assume-unchanged or skip-worktree. `H` means neither mark.
        let unedited = Set(marks.filter { $0.hasPrefix("H ") }.map { String($0.dropFirst(2)) }).subtracting(
            edited)
        let own = all.filter {
            $0.mode.hasPrefix("100") && unedited.contains($0.path) && !$0.path.contains(where: \.isNewline)
        }
        let top = URL(filePath: folder).path
        let ids = try? data(
            ["hash-object", "--no-filters", "--stdin-paths"],
            input: own.map { "\(top)/\($0.path)\n" }.joined())
        var stored: [String: Data] = [:]
        for (file, id) in zip(own, String(decoding: ids ?? Data(), as: UTF8.self).split(separator: "\n"))
        where file.id != id {
            stored[file.path] = try? data(["cat-file", "blob", file.id])
        }
        return stored
    }

    /// The entries that a command prints with `-z`.
    package func entries(_ arguments: [String]) throws(Failure) -> [String] {
        try data(arguments).split(separator: 0).map { String(decoding: $0, as: UTF8.self) }
    }
}
