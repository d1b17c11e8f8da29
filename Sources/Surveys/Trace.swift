/// The file system's metadata for a file or a folder.
///
/// A trace can show that a file was touched. It cannot show that data is lost.
struct Trace: Codable, Sendable, Equatable {
    /// A number that changes when the file is deleted and created again.
    var born: Int
    /// A number that changes when the file is changed in any way; nil for a plain folder.
    var written: Int?
    var size: Int?
    /// The modification time, in nanoseconds since 1970.
    var modified: Int?
    /// Whether a process has the file open for writing.
    var isOpen: Bool?
    /// For a folder that is judged as one unit, the pair `[born, written]` of each file, by the file's name.
    ///
    /// For a cache or a backup, only the names are recorded.
    var files: [String: [Int]]?
    /// The names of the files that a process has open for writing.
    var openFiles: Set<String>?

    /// The names of the files in the folder, and the empty name, which means the traced file or folder itself.
    var names: Set<String> { Set(files?.keys ?? [:].keys).union([""]) }

    /// The names of the files that were deleted or created again before a later trace.
    func replaced(by later: Trace) -> Set<String> {
        let replacedFiles = changedFiles(in: later) { oldNumbers, newNumbers in
            // The first number of each pair is `born`.
            newNumbers == nil || oldNumbers.first != newNumbers?.first
        }
        var names = Set(replacedFiles)
        // A plain folder does not count, because an overlay file system creates it again when it is first changed.
        let isPlainFolder = written == nil
        if !isPlainFolder, born != later.born { names.insert("") }
        return names
    }

    /// The names of the files that were changed in any way before a later trace.
    func touched(by later: Trace) -> Set<String> {
        guard files != nil else { return written == later.written ? [] : [""] }
        return Set(changedFiles(in: later, isDifferent: !=))
    }

    /// Whether a file has lost more than half of its size, or a folder has lost files and gained none.
    ///
    /// A program that deletes one of its own files normally writes another one, so such a loss suggests damage.
    func isCutDown(in later: Trace) -> Bool {
        guard files != nil, later.files != nil else { return (later.size ?? 0) < (size ?? 0) / 2 }
        return later.names.isStrictSubset(of: names)
    }

    private func changedFiles(in later: Trace, isDifferent: ([Int], [Int]?) -> Bool) -> [String] {
        guard let files, files != later.files else { return [] }
        let changed = files.filter { name, numbers in isDifferent(numbers, later.files?[name]) }
        return Array(changed.keys)
    }
}
