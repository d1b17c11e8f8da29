/// What a file system has noted of a file or a folder, which shows that something was touched, and never that it is lost.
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
    /// For a folder that is judged as a whole, one checksum of each file's name and birth.
    var files: Checksums?

    /// Whether a later trace is of another file, or of a folder with none of these files.
    func isReplaced(by later: Trace) -> Bool {
        // An overlay file system makes a folder again when it is first changed.
        guard written != nil else { return false }
        guard born == later.born else { return true }
        guard let files, let others = later.files else { return false }
        return !files.values.isEmpty && files.shared(with: others).values.isEmpty
    }

    /// Whether most of a file is gone, or files of a folder are gone and none has come.
    ///
    /// A program that deletes one of its own files has written another one in its place.
    func isCutDown(in later: Trace) -> Bool {
        guard let files, let others = later.files else { return later.size ?? 0 < (size ?? 0) / 2 }
        return files.count(missingFrom: others) > 0 && others.count(missingFrom: files) == 0
    }
}
