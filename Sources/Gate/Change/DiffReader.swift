/// Reads the output of `git diff --no-renames`.
///
/// It counts the lines of each hunk, so that a file's content cannot be mistaken for the header of another file.
struct DiffReader {
    private let lines: [Substring]
    private var next = 0

    init(_ text: String) {
        // Splits by bytes and not by Character: "\r\n" is one Character, and a file may contain lone carriage returns.
        var lines = text.utf8.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
            .map(Substring.init)
        if lines.last?.isEmpty == true { lines.removeLast() }
        self.lines = lines
    }

    private var line: Substring? { next < lines.count ? lines[next] : nil }

    private func notUnderstood(_ what: String) -> GateError {
        GateError(
            "the diff is not understood at line \(next + 1): \(what); it must be what git diff --no-renames prints"
        )
    }

    mutating func files() throws(GateError) -> [ChangedFile] {
        var files: [ChangedFile] = []
        while line != nil { files.append(try file()) }
        return files
    }

    private mutating func file() throws(GateError) -> ChangedFile {
        guard let head = take("diff --git ") else { throw notUnderstood("expected a file header") }
        var file = ChangedFile(path: "")
        var before: String?
        var after: String?
        while let line, !line.hasPrefix("diff --git "), !line.hasPrefix("@@") {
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
                let words = index.split(separator: " ")
                if words.count == 2 {
                    file.oldMode = String(words[1])
                    file.newMode = String(words[1])
                }
            } else if let name = take("--- ") {
                before = try side(name, "a/")
            } else if let name = take("+++ ") {
                after = try side(name, "b/")
            } else if line.hasPrefix("Binary files ") {
                file.isUnseen = true
                next += 1
            } else {
                throw notUnderstood("\"\(line.prefix(60))\"")
            }
        }
        file.path = try QuotedPath.twice(head)
        guard [before, after].allSatisfy({ $0 == nil || $0 == file.path }) else {
            throw notUnderstood("two names for one file")
        }
        while let range = take("@@ -") { try hunk(range, into: &file) }
        // Of a file in Git LFS, the diff shows only the pointer.
        if [file.added.first, file.unchanged.first].contains("version https://git-lfs.github.com/spec/v1") {
            file.isUnseen = true
        }
        return file
    }

    /// Consumes the current line if it has this prefix, and returns the rest of it; nil otherwise.
    private mutating func take(_ prefix: String) -> Substring? {
        guard let line, line.hasPrefix(prefix) else { return nil }
        next += 1
        return line.dropFirst(prefix.count)
    }

    /// A name after `---` or `+++`; nil for `/dev/null`.
    private func side(_ text: Substring, _ prefix: String) throws(GateError) -> String? {
        // Git ends a name that has spaces with a tab.
        let text = text.last == "\t" ? text.dropLast() : text
        if text == "/dev/null" { return nil }
        let name = try QuotedPath.whole(text)
        guard name.hasPrefix(prefix) else { throw notUnderstood("a name without \(prefix)") }
        return String(name.dropFirst(2))
    }

    private mutating func hunk(_ range: Substring, into file: inout ChangedFile) throws(GateError) {
        let words = range.split(separator: " ")
        guard words.count >= 3, words[2] == "@@", words[1].hasPrefix("+"), var old = Side(words[0]),
            var new = Side(words[1].dropFirst())
        else { throw notUnderstood("a hunk without its lengths") }
        while old.left > 0 || new.left > 0 {
            guard let line else { throw notUnderstood("it ends in the middle of a hunk") }
            // By bytes, because the leading `+`, `-` or space and a combining character after it are one Character.
            let text = String(Substring(line.utf8.dropFirst()))
            switch line.utf8.first.map(Unicode.Scalar.init) {
            case "-" where old.left > 0:
                file.removed.append(text)
                file.removedAt.append(old.pass())
            case "+" where new.left > 0:
                file.added.append(text)
                file.addedAt.append(new.pass())
            case " " where old.left > 0 && new.left > 0, nil where old.left > 0 && new.left > 0:
                file.unchanged.append(text)
                _ = (old.pass(), new.pass())
            case "\\": break
            default: throw notUnderstood("a line that does not belong to its hunk")
            }
            next += 1
        }
        while line?.hasPrefix("\\") == true { next += 1 }
    }

    /// One side of a hunk: the line that is next there, and how many are left.
    private struct Side {
        private(set) var next: Int
        private(set) var left: Int

        /// Reads `12,3`; the length is 1 if it is left out.
        init?(_ text: Substring) {
            let parts = text.split(separator: ",")
            guard 1...2 ~= parts.count, let first = UInt32(parts[0]),
                let count = parts.count == 1 ? 1 : UInt32(parts[1])
            else { return nil }
            next = Int(first)
            left = Int(count)
        }

        /// Moves past a line, and returns its number.
        mutating func pass() -> Int {
            next = next + 1
            left = left - 1
            return next - 1
        }
    }
}
