/// The file system's metadata for a file or a folder.
///
/// It shows that something was touched, but never that data is lost.
struct Trace: Codable, Sendable, Equatable {
    /// A number that is new once it was deleted and made again.
    var born: Int
    /// A number that is new once it was changed in any way; nil for a plain folder.
    var written: Int?
    var size: Int?
    /// Its time of modification, in nanoseconds since 1970.
    var modified: Int?
    /// Whether a process has it open for writing.
    var isOpen: Bool?
    /// For a folder that is judged as a whole, ``born`` and ``written`` of each file, by its name.
    ///
    /// For a cache or a
    /// backup, only the names.
    var files: [String: [Int]]?
    /// The names of the files that a process has open for writing.
    var openFiles: Set<String>?

    /// The names of its files, and the empty name for itself.
    var names: Set<String> { Set(files?.keys ?? [:].keys).union([""]) }

    /// The names of the files that were deleted or created again before a later trace.
    func replaced(by later: Trace) -> Set<String> {
        // An overlay file system makes a plain folder again when it is first changed.
        let own = written != nil && born != later.born ? [""] : []
        return Set(own + changed(in: later) { $0.first != $1?.first || $1 == nil })
    }

    /// The names of the files that were changed in any way before a later trace.
    func touched(by later: Trace) -> Set<String> {
        guard files != nil else { return written == later.written ? [] : [""] }
        return Set(changed(in: later, !=))
    }

    /// Whether most of a file is gone, or files of a folder are gone and none has come.
    ///
    /// A program that deletes one of its own files has written another one in its place.
    func isCutDown(in later: Trace) -> Bool {
        guard files != nil, later.files != nil else { return later.size ?? 0 < (size ?? 0) / 2 }
        return later.names.isStrictSubset(of: names)
    }

    private func changed(in later: Trace, _ differ: ([Int], [Int]?) -> Bool) -> [String] {
        files == later.files ? [] : (files ?? [:]).filter { differ($1, later.files?[$0]) }.map(\.key)
    }
}
