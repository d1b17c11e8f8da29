import Boundary
import Foundation
package import Machines
import Synchronization

/// A request to the process that owns a lab, stored as one file for the question and one file for the answers.
///
/// Both sides keep the second file open, so the owner can still answer after it has deleted the sandbox.
package struct LabRequest<Question: Codable & Sendable, Answer: Codable & Sendable>: Sendable {
    private struct Stored: Codable {
        let asker: ProcessIdentity
        let question: Question
    }

    /// The process that waits for the answers.
    package let asker: ProcessIdentity
    package let question: Question
    private let answers: FileHandle

    private static func file(in folder: String) -> String { "\(folder)/request.json" }

    private static func answers(to asker: ProcessIdentity, in folder: String) -> String {
        "\(folder)/answers-\(asker.pid).jsonl"
    }

    /// Asks the owner of a lab, and shows each answer to `isLast` until it returns true.
    ///
    /// - Throws: `WaitError` if the owner ends instead, or the time is over.
    package static func send(
        _ question: Question, to lab: SandboxRoll.Entry, within timeout: Duration,
        until isLast: @escaping @Sendable (Answer) -> Bool = { _ in true }
    ) async throws -> Answer {
        guard let asker = ProcessIdentity.current else {
            throw DrillError("cannot read the start time of this process", next: "mount /proc")
        }
        let path = answers(to: asker, in: lab.folder)
        try HostFiles.write("", to: path)
        let answers = try FileHandle(forReadingFrom: URL(filePath: path))
        try save(Stored(asker: asker, question: question), at: file(in: lab.folder))
        let unread = Mutex(Data())
        return try await eventually("\(lab.id) is ready", within: timeout) { () -> Answer? in
            // Asked before the reading, because the owner may end right after its last answer.
            let isAlive = lab.record?.owner.isAlive == true
            let lines = try unread.withLock { unread in
                unread += try answers.readToEnd() ?? Data()
                var lines = unread.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
                // What follows the last newline is still being written.
                unread = lines.removeLast()
                return lines
            }
            let last = try lines.map { try JSONDecoder().decode(Answer.self, from: $0) }.first(where: isLast)
            guard isAlive || last != nil else { throw Hopeless("the command that ran this lab has ended") }
            return last
        }
    }

    /// Removes the request that waits in a sandbox's folder, and returns it; nil if there is none.
    package static func take(from folder: String) -> Self? {
        guard let stored = saved(Stored.self, at: file(in: folder)) else { return nil }
        unlink(file(in: folder))
        let answers = open(answers(to: stored.asker, in: folder), O_WRONLY | O_APPEND | O_CLOEXEC)
        guard answers >= 0 else { return nil }
        return Self(
            asker: stored.asker, question: stored.question,
            answers: FileHandle(fileDescriptor: answers, closeOnDealloc: true))
    }

    /// Sends an answer; it is no error if the asker is gone.
    package func answer(_ answer: Answer) {
        try? answers.write(contentsOf: JSONEncoder().encode(answer) + Data("\n".utf8))
    }
}
