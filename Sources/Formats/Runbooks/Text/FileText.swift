import Foundation
import StrictYAML

/// Reads Markdown files, and explains to their author why one cannot be read.
enum FileText {
    /// The maximum size of a file, in bytes; the Markdown library aborts the process somewhere above a gigabyte.
    static let limit = 8 << 20

    /// The text of a regular file, without a byte order mark.
    static func read(_ path: String) throws(RunbookError) -> String {
        // O_NONBLOCK, because opening a pipe without a writer would otherwise hang before it can be refused.
        let file = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC)
        guard file >= 0 else { throw unreadable(path, errno) }
        defer { close(file) }

        var status = stat()
        guard fstat(file, &status) == 0 else { throw unreadable(path, errno) }
        switch status.st_mode & S_IFMT {
        case S_IFREG: break
        case S_IFDIR:
            throw RunbookError(file: path, "is a directory; give the path of the Markdown file in it")
        default: throw RunbookError(file: path, "is not a regular file; give the path of a Markdown file")
        }

        var bytes: [UInt8] = []
        var chunk = [UInt8](repeating: 0, count: 1 << 16)
        while true {
            let count = Foundation.read(file, &chunk, chunk.count)
            if count == 0 { break }
            if count < 0 {
                if errno == EINTR { continue }
                throw unreadable(path, errno)
            }
            bytes += chunk[..<count]
            guard bytes.count <= limit else {
                throw RunbookError(file: path, "is larger than \(limit >> 20) MB; a runbook must be smaller")
            }
        }
        return try decode(bytes, name: path)
    }

    /// Decodes UTF-8; throws with the line of the first invalid byte.
    static func decode(_ bytes: [UInt8], name: String) throws(RunbookError) -> String {
        let content = bytes.trimmingPrefix([0xEF, 0xBB, 0xBF])
        let text: String
        do { text = try TextFile(bytes: Data(content), name: name).textOfAnySize() } catch {
            throw RunbookError(file: name, line: error.line, error.message)
        }
        guard let nul = content.firstIndex(of: 0) else { return text }
        let line = 1 + content[..<nul].count { $0 == UInt8(ascii: "\n") }
        throw RunbookError(file: name, line: line, "contains a NUL byte; a runbook must be plain text")
    }

    private static func unreadable(_ path: String, _ code: Int32) -> RunbookError {
        switch code {
        case ENOENT: RunbookError(file: path, "there is no such file; check the path")
        case EACCES: RunbookError(file: path, "may not be read by this user; fix its permissions")
        default: RunbookError(file: path, "cannot be read: \(String(cString: strerror(code)))")
        }
    }
}
