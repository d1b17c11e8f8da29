import Boundary
import Foundation
package import Machines
import Synchronization

/// A request to the process that owns a lab.
///
/// The question and the answers are two files in the sandbox's folder. Both processes keep the file of answers open,
/// so the owner can answer even after deleting the folder.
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

    /// Sends a question to the process that owns a lab, and returns the first answer that `isLast` accepts.
    ///
    /// - Throws: `WaitError` if the owner exits without such an answer, or if the timeout expires.
    package static func send(
        _ question: Question, to lab: SandboxRoll.Entry, within timeout: Duration,
        until isLast: @escaping @Sendable (Answer) -> Bool = { _ in true }
    ) async throws -> Answer {
        try await send(question, in: lab.folder, to: lab.record?.owner, within: timeout, until: isLast)
    }

    static func send(
        _ question: Question, in folder: String, to owner: ProcessIdentity?, within timeout: Duration,
        until isLast: @escaping @Sendable (Answer) -> Bool = { _ in true }
    ) async throws -> Answer {
        guard let asker = ProcessIdentity.current else {
            throw DrillError("cannot read the start time of this process", next: "mount /proc")
        }
        let path = answers(to: asker, in: folder)
        try HostFiles.write("", to: path)
        let answers = try FileHandle(forReadingFrom: URL(filePath: path))
        try save(Stored(asker: asker, question: question), at: file(in: folder))
        let incompleteLine = Mutex(Data())
        return try await eventually("the lab is ready", within: timeout) { () -> Answer? in
            // The owner may exit right after its last answer. So first check that it is alive, and then read the file.
            // In the other order, that answer could be missed.
            let isOwnerAlive = owner?.isAlive == true
            let lines = try incompleteLine.withLock { buffer in
                try readCompleteLines(from: answers, buffer: &buffer)
            }
            let newAnswers = try lines.map { line in try JSONDecoder().decode(Answer.self, from: line) }
            let finalAnswer = newAnswers.first(where: isLast)
            guard isOwnerAlive || finalAnswer != nil else {
                throw Hopeless("the command that ran this lab has ended")
            }
            return finalAnswer
        }
    }

    /// Returns the lines that were added to a file since the last call.
    ///
    /// The text after the last newline is still being written, so it stays in `buffer` for the next call.
    private static func readCompleteLines(from file: FileHandle, buffer: inout Data) throws -> [Data] {
        buffer += try file.readToEnd() ?? Data()
        var lines = buffer.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        buffer = lines.removeLast()
        return lines
    }

    /// Removes the request that waits in a sandbox's folder, and returns it; nil if there is none.
    package static func take(from folder: String) -> Self? {
        guard let stored = saved(Stored.self, at: file(in: folder)) else { return nil }
        unlink(file(in: folder))
        let answersPath = answers(to: stored.asker, in: folder)
        let descriptor = open(answersPath, O_WRONLY | O_APPEND | O_CLOEXEC)
        guard descriptor >= 0 else { return nil }
        let answersFile = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        return Self(asker: stored.asker, question: stored.question, answers: answersFile)
    }

    /// Sends an answer; errors are ignored, because the process that asked may have exited.
    package func answer(_ answer: Answer) {
        try? answers.write(contentsOf: JSONEncoder().encode(answer) + Data("\n".utf8))
    }
}
