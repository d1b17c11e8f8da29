import Basics
package import Foundation
import Ledger

/// The files of a case that have what steps and programs printed, and so never leave this computer.
///
/// The chain does not cover them, the gate does not commit them, and git ignores their folder.
package struct LocalFiles: Sendable {
    private let folder: URL

    package init(ofCase folder: URL) { self.folder = folder.appending(path: "local") }

    /// All output, under headings such as `==> log of web <==`.
    package var log: URL { folder.appending(path: "output.log") }
    /// What the verdict was judged from.
    package var record: URL { folder.appending(path: CaseFiles.record) }
    /// The verdict with its quotes.
    var verdict: URL { folder.appending(path: "full-verdict.json") }

    /// Adds an output to the log; an error is ignored, so that a case still gets its verdict on a full disk.
    func append(_ text: String, titled title: String) {
        guard !text.allSatisfy(\.isWhitespace), (try? makeFolder()) != nil else { return }
        let descriptor = open(log.path, O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { return }
        defer { close(descriptor) }
        _ = LineFile.append(Data("==> \(title) <==\n\(text.withoutEscapes)\n".utf8), to: descriptor)
    }

    func write(_ data: Data, to file: URL) throws {
        try makeFolder()
        try Files.replace(file, with: data)
    }

    private func makeFolder() throws {
        guard try Files.makeFolder(folder) else { return }
        chmod(folder.path, 0o700)
        try Data("*\n".utf8).write(to: folder.appending(path: ".gitignore"))
    }
}
