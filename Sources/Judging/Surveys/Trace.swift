/// The file system's metadata for a file or a folder.
///
/// A trace can show that a file was touched. It cannot show that data is lost.
struct Trace: Codable, Sendable, Equatable {
    /// A number that changes when the file is deleted and created again.
    var born: Int
    /// A number that changes with every change of the file.
    ///
    /// It is nil for an ordinary folder, whose files are surveyed one by one.
    var written: Int?
    var size: Int?
    /// The modification time, in nanoseconds since 1970.
    var modified: Int?
    /// Whether a process has the file open for writing.
    var isOpen: Bool?
    /// Two numbers for each file in a folder, by the file's name, which show whether that file was touched.
    ///
    /// The first number changes when the file is created again, and the second with every change of the file. In a
    /// cache or a backup, only the names matter, so the arrays are empty. The dictionary is nil for a folder whose
    /// files are surveyed one by one.
    var files: [String: [Int]]?
    /// The names of the files that a process has open for writing.
    var openFiles: Set<String>?

    /// The names of the files in the folder, plus `""` for the traced path itself.
    var names: Set<String> { Set(files?.keys ?? [:].keys).union([""]) }

    /// The names of the files that were deleted or created again since this trace.
    ///
    /// The name `""` stands for the traced path itself.
    func replaced(by later: Trace) -> Set<String> {
        var names = Set(changedFiles(in: later, isDifferent: Self.isDeletedOrCreatedAgain))
        if isItselfCreatedAgain(in: later) { names.insert("") }
        return names
    }

    private static func isDeletedOrCreatedAgain(_ oldEntry: [Int], _ newEntry: [Int]?) -> Bool {
        guard let newEntry else { return true }
        return oldEntry.first != newEntry.first
    }

    private func isItselfCreatedAgain(in later: Trace) -> Bool {
        let isOrdinaryFolder = written == nil
        // An overlay file system copies a folder at the first write in it. The folder then looks new although nobody
        // has deleted it, so an ordinary folder never counts as created again.
        return !isOrdinaryFolder && born != later.born
    }

    /// The names of the files that have changed since this trace.
    ///
    /// If the trace is of a single file, that file has the name `""`.
    func touched(by later: Trace) -> Set<String> {
        let isSingleFile = files == nil
        if isSingleFile { return written == later.written ? [] : [""] }
        return Set(changedFiles(in: later, isDifferent: !=))
    }

    /// Whether the file or folder has shrunk in a way that suggests damage.
    ///
    /// A file must have lost more than half of its size. A folder must have lost files and gained none.
    func isCutDown(in later: Trace) -> Bool {
        let isFolder = files != nil && later.files != nil
        // A healthy program replaces old files with new ones. So a folder that has only lost files is suspicious.
        if isFolder { return later.names.isStrictSubset(of: names) }
        return (later.size ?? 0) < (size ?? 0) / 2
    }

    /// `isDifferent` gets a file's old and new entry; the new entry is nil if the file is gone.
    private func changedFiles(in later: Trace, isDifferent: ([Int], [Int]?) -> Bool) -> [String] {
        guard let files, files != later.files else { return [] }
        let changed = files.filter { name, numbers in isDifferent(numbers, later.files?[name]) }
        return Array(changed.keys)
    }
}
