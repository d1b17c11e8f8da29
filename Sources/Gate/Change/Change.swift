/// The files that a change touches, read from a git diff.
struct Change: Sendable, Equatable {
    /// The files, in the diff's order; a file whose type changes is listed twice.
    private(set) var files: [ChangedFile]

    /// Reads what `git diff --no-renames` prints.
    ///
    /// - Throws: ``GateError`` with the line number for any other text, because a change that is not understood must
    ///   not be judged.
    init(diff: String) throws(GateError) {
        var reader = DiffReader(diff)
        files = try reader.files()
    }

    /// The same change with a folder before each path.
    func below(_ folder: String) -> Change {
        var change = self
        for index in files.indices { change.files[index].path = folder + files[index].path }
        return change
    }
}
