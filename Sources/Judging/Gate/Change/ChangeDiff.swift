/// The files that a change touches, read from a git diff.
struct ChangeDiff: Sendable, Equatable {
    /// The files, in the diff's order; git lists a path twice if, for example, a regular file becomes a symbolic link.
    private(set) var files: [ChangedFile]

    /// Parses the output of `git diff --no-renames`.
    ///
    /// - Throws: ``GateError`` if the text is not such a diff.
    init(diff: String) throws(GateError) {
        var reader = DiffReader(diff)
        files = try reader.files()
    }

    /// Returns a copy with `folder` put before each path; `folder` is empty or ends with a slash, as in `clones/webapp/`.
    func prefixingPaths(with folder: String) -> ChangeDiff {
        var copy = self
        for index in files.indices { copy.files[index].path = folder + files[index].path }
        return copy
    }
}
