/// The file system's metadata for a file or a folder.
///
/// A trace can show that a file was touched. It cannot show that data is lost.
struct Trace: Codable, Sendable, Equatable {
    /// A number that changes when the file is deleted and created again.
    var born: Int
    /// A number that changes when the file is changed in any way.
    ///
    /// It is nil for a plain folder, which is a folder whose files are separate items of the survey.
    var written: Int?
    var size: Int?
    /// The modification time, in nanoseconds since 1970.
    var modified: Int?
    /// Whether a process has the file open for writing.
    var isOpen: Bool?
    /// The numbers ``born`` and ``written`` of each file in a folder, by the file's name.
    ///
    /// They are recorded for a folder that a program rewrites, such as the data folder of a database. For a cache or a
    /// backup, only the names are recorded, and the lists of numbers are empty.
    var files: [String: [Int]]?
    /// The names of the files that a process has open for writing.
    var openFiles: Set<String>?

    /// The names of the files in the folder, and the empty name, which means the traced file or folder itself.
    var names: Set<String> { Set(files?.keys ?? [:].keys).union([""]) }

    /// The names of the files that were deleted or created again between this trace and a later one.
    ///
    /// The empty name means the traced file or folder itself.
    func replaced(by later: Trace) -> Set<String> {
        var names = Set(changedFiles(in: later, isDifferent: Self.isDeletedOrCreatedAgain))
        if isItselfCreatedAgain(in: later) { names.insert("") }
        return names
    }

    /// Whether a file was deleted or created again, judged by its entries in ``files`` at two moments.
    ///
    /// Each entry is `[born, written]`, and `born` changes when the file is created again. A deleted file has no entry.
    private static func isDeletedOrCreatedAgain(_ oldEntry: [Int], _ newEntry: [Int]?) -> Bool {
        guard let newEntry else { return true }
        return oldEntry.first != newEntry.first
    }

    /// Whether the traced file or folder itself was deleted and created again.
    ///
    /// This is never assumed for a folder whose files have their own traces. An overlay file system creates such a folder
    /// again at the first change in it, so a new ``born`` proves nothing.
    private func isItselfCreatedAgain(in later: Trace) -> Bool {
        let isFolderOfSeparateItems = written == nil
        return !isFolderOfSeparateItems && born != later.born
    }

    /// The names of the files that were changed in any way between this trace and a later one.
    ///
    /// For the trace of a single file, the empty name means that file.
    func touched(by later: Trace) -> Set<String> {
        let isSingleFile = files == nil
        if isSingleFile { return written == later.written ? [] : [""] }
        return Set(changedFiles(in: later, isDifferent: !=))
    }

    /// Whether a file has lost more than half of its size, or a folder has lost files and gained none.
    ///
    /// A program that deletes one of its own files normally writes another one, so such a loss suggests damage.
    func isCutDown(in later: Trace) -> Bool {
        let isFolder = files != nil && later.files != nil
        if isFolder { return later.names.isStrictSubset(of: names) }
        return (later.size ?? 0) < (size ?? 0) / 2
    }

    /// Returns the names of the files in this folder that differ in a later trace.
    ///
    /// - Parameter isDifferent: Compares a file's old and new entry in ``files``. The new entry is nil if the file is gone.
    private func changedFiles(in later: Trace, isDifferent: ([Int], [Int]?) -> Bool) -> [String] {
        guard let files, files != later.files else { return [] }
        let changed = files.filter { name, numbers in isDifferent(numbers, later.files?[name]) }
        return Array(changed.keys)
    }
}
