import Basics

/// Reads the output of `git diff --no-renames`.
///
/// It counts the lines of each hunk, so that a file's content cannot be mistaken for the header of another file.
struct DiffReader {
    private let lines: [Substring]
    /// The index of the line that is read next.
    private var next = 0

    init(_ text: String) {
        // The text is split by bytes. Swift treats "\r\n" as one Character, so splitting at "\n" would miss it.
        var text = text
        lines = text.withUTF8 { bytes in
            let (whole, rest) = UnsafeRawBufferPointer(bytes).lines
            let ranges = rest == 0 ? whole : whole + [bytes.count - rest..<bytes.count]
            return ranges.map {
                String(decoding: UnsafeBufferPointer(rebasing: bytes[$0]), as: UTF8.self)[...]
            }
        }
    }

    private var line: Substring? { next < lines.count ? lines[next] : nil }

    private func notUnderstood(_ what: String) -> GateError {
        GateError(
            "the diff is not understood at line \(next + 1): \(what); it must be what git diff --no-renames prints"
        )
    }

    /// Reads a path, and adds the line to an error.
    private func naming(_ read: () throws(GateError) -> String) throws(GateError) -> String {
        do { return try read() } catch { throw notUnderstood(error.description) }
    }

    mutating func files() throws(GateError) -> [ChangedFile] {
        var files: [ChangedFile] = []
        while line != nil { files.append(try file()) }
        return files
    }

    private mutating func file() throws(GateError) -> ChangedFile {
        guard let bothPaths = take("diff --git ") else { throw notUnderstood("expected a file header") }
        var file = ChangedFile(path: "")
        let (oldPath, newPath) = try readHeader(into: &file)
        file.path = try naming { () throws(GateError) in try QuotedPath.parseRepeated(bothPaths) }
        let pathsInHeader = [oldPath, newPath].compactMap(\.self)
        guard pathsInHeader.allSatisfy({ $0 == file.path }) else {
            throw notUnderstood("two names for one file")
        }
        while let ranges = take("@@ -") { try readHunk(ranges, into: &file) }
        // For a file in Git LFS, the diff shows only a pointer to the content.
        let firstLineOfPointer = "version https://git-lfs.github.com/spec/v1"
        if file.added.first == firstLineOfPointer || file.unchanged.first == firstLineOfPointer {
            file.isContentHidden = true
        }
        return file
    }

    /// Reads the lines between `diff --git` and the first hunk, and returns the paths after `---` and `+++`.
    private mutating func readHeader(into file: inout ChangedFile) throws(GateError)
        -> (oldPath: String?, newPath: String?)
    {
        var oldPath: String?
        var newPath: String?
        while let line, !line.hasPrefix("diff --git "), !line.hasPrefix("@@") {
            if takeModeLine(into: &file) { continue }
            if let name = take("--- ") {
                oldPath = try path(from: name, droppingPrefix: "a/")
            } else if let name = take("+++ ") {
                newPath = try path(from: name, droppingPrefix: "b/")
            } else if take("Binary files ") != nil {
                file.isContentHidden = true
            } else {
                throw notUnderstood("\"\(line.prefix(60))\"")
            }
        }
        return (oldPath, newPath)
    }

    /// Consumes the current line if it is a line such as `new mode 100755` or `index …`; returns false for other lines.
    private mutating func takeModeLine(into file: inout ChangedFile) -> Bool {
        if let mode = take("old mode ") {
            file.oldMode = String(mode)
        } else if let mode = take("new mode ") {
            file.newMode = String(mode)
        } else if let mode = take("deleted file mode ") {
            file.oldMode = String(mode)
            file.isDeleted = true
        } else if let mode = take("new file mode ") {
            file.newMode = String(mode)
            file.isNew = true
        } else if let index = take("index ") {
            // If the file's mode is unchanged, it is the second word here, as in `index 1a2b3c..4d5e6f 100644`.
            let words = index.split(separator: " ")
            if words.count == 2 {
                file.oldMode = String(words[1])
                file.newMode = String(words[1])
            }
        } else {
            return false
        }
        return true
    }

    private mutating func take(_ prefix: String) -> Substring? {
        guard let line, line.hasPrefix(prefix) else { return nil }
        next += 1
        return line.dropFirst(prefix.count)
    }

    /// Parses the path after `---` or `+++`; nil for `/dev/null`.
    private func path(from text: Substring, droppingPrefix prefix: String) throws(GateError) -> String? {
        // Git appends a tab to a name that contains spaces.
        let text = text.last == "\t" ? text.dropLast() : text
        if text == "/dev/null" { return nil }
        let name = try naming { () throws(GateError) in try QuotedPath.parse(text) }
        guard name.hasPrefix(prefix) else { throw notUnderstood("a name without \(prefix)") }
        return String(name.dropFirst(2))
    }

    /// Reads one hunk; `ranges` is its header after `@@ -`, such as `12,3 +12,4 @@`.
    private mutating func readHunk(_ ranges: Substring, into file: inout ChangedFile) throws(GateError) {
        let words = ranges.split(separator: " ")
        let hasFormOfHeader = words.count >= 3 && words[1].hasPrefix("+") && words[2] == "@@"
        guard hasFormOfHeader, var old = HunkCursor(words[0]), var new = HunkCursor(words[1].dropFirst())
        else {
            throw notUnderstood("a hunk without its lengths")
        }
        while old.hasLines || new.hasLines {
            try readHunkLine(into: &file, old: &old, new: &new)
        }
        // The note "\ No newline at end of file" can also follow the last line of the hunk.
        while line?.hasPrefix("\\") == true { next += 1 }
    }

    private mutating func readHunkLine(
        into file: inout ChangedFile, old: inout HunkCursor, new: inout HunkCursor
    ) throws(GateError) {
        guard let line else { throw notUnderstood("it ends in the middle of a hunk") }
        // Git can print an unchanged empty line without its leading space.
        let marker = line.utf8.first.map(Unicode.Scalar.init) ?? " "
        // The marker is dropped as one byte. Dropping one Character would also drop a combining accent after it.
        let text = String(Substring(line.utf8.dropFirst()))
        switch marker {
        case "-" where old.hasLines:
            file.removed.append(text)
            file.removedAt.append(old.advance())
        case "+" where new.hasLines:
            file.added.append(text)
            file.addedAt.append(new.advance())
        case " " where old.hasLines && new.hasLines:
            file.unchanged.append(text)
            old.advance()
            file.unchangedAt.append(new.advance())
        case "\\": break  // This is git's note "\ No newline at end of file".
        default: throw notUnderstood("a line that does not belong to its hunk")
        }
        next += 1
    }

    /// The position within a hunk, in either the old or the new file.
    private struct HunkCursor {
        private var lineNumber: Int
        private var remainingLines: Int

        var hasLines: Bool { remainingLines > 0 }

        /// Parses a hunk's range: `12,3` means three lines from line 12, and `12` means only line 12.
        init?(_ text: Substring) {
            let parts = text.split(separator: ",")
            guard 1...2 ~= parts.count, let first = UInt32(parts[0]) else { return nil }
            guard let count = parts.count == 1 ? 1 : UInt32(parts[1]) else { return nil }
            lineNumber = Int(first)
            remainingLines = Int(count)
        }

        /// Moves past a line, and returns its number.
        @discardableResult
        mutating func advance() -> Int {
            lineNumber += 1
            remainingLines -= 1
            return lineNumber - 1
        }
    }
}
