import Basics
import DrillEngine
import DrillManifest
import Evidence
import Foundation
import Gate
import Synchronization

/// Writes an error or an instruction to standard error, also with `--quiet`.
@Sendable func tell(_ line: String) { Reporter.shared.tell(line) }

/// Takes the place of Swift's `print` in all commands, so that no escape from a user's file reaches the terminal.
func print(_ text: String, terminator: String = "\n") {
    Swift.print(text.withoutEscapes, terminator: terminator)
}

/// Writes a line to standard output and flushes it, also to a file or a pipe, because somebody may be waiting for it.
@Sendable func answer(_ line: String) {
    WaitingNotice.shared.stop()
    print(line)
    Output.flush()
}

/// Standard output, and the first error in writing to it: a command whose answer was lost has failed.
enum Output {
    private static let failure = Mutex<Int32>(0)

    /// Whether standard output is a terminal and NO_COLOR is not set (no-color.org).
    static var takesColor: Bool {
        isatty(STDOUT_FILENO) == 1 && Settings.current.allowsColor
    }

    /// Flushes standard output, and remembers the first error.
    static func flush() {
        guard let error = ProgramOutput.flush() else { return }
        failure.withLock { $0 = $0 == 0 ? error : $0 }
    }

    /// Why part of the answer could not be written; nil if all of it was.
    static var problem: DrillError? {
        flush()
        let error = failure.withLock(\.self)
        guard error != 0 else { return nil }
        return DrillError("the output could not be written", lastSeen: String(cString: strerror(error)))
    }

    /// Writes a text to the file that a person named.
    ///
    /// Links are followed. A regular file is replaced atomically and keeps its mode; a device or a pipe is only written
    /// to.
    static func write(_ text: String, to path: String) throws {
        let file = URL(filePath: path).resolvingSymlinksInPath()
        let attributes = try? FileManager.default.attributesOfItem(atPath: file.path)
        let data = Data(text.utf8)
        if let attributes, attributes[.type] as? FileAttributeType != .typeRegular {
            let stream = try FileHandle(forWritingTo: file)
            defer { try? stream.close() }
            return try stream.write(contentsOf: data)
        }
        try data.write(to: file, options: .atomic)
        if let mode = attributes?[.posixPermissions] {
            try FileManager.default.setAttributes([.posixPermissions: mode], ofItemAtPath: file.path)
        }
    }
}
