import Boundary
import DrillKit
import Foundation
import Machines
import Synchronization

/// A request to resume a failed build: a file in the sandbox's folder, with the answers in a second file.
struct ResumeRequest: Codable, Sendable {
    /// The process that waits for the answers.
    let asker: ProcessIdentity
    /// The provider that it wants.
    let provider: String
    /// The file to which each answer is added, as a line.
    private let answers: String

    private static func file(in folder: String) -> String { "\(folder)/resume.json" }

    /// Asks, prints the supervisor's messages, and returns the report with which its attempt has ended.
    ///
    /// - Throws: `WaitError` if the lab ends instead.
    static func send(to lab: SandboxRoll.Entry, provider: String) async throws -> SupervisorReport {
        guard let asker = ProcessIdentity.current else {
            throw DrillError("cannot read the start time of this process", next: "mount /proc")
        }
        let answers = "\(lab.folder)/resume-\(asker.pid).jsonl"
        try HostFiles.write("", to: answers)
        try save(ResumeRequest(asker: asker, provider: provider, answers: answers), at: file(in: lab.folder))
        let read = Mutex(0)
        return try await eventually("\(lab.id) has gone on", within: .seconds(86_400)) {
            () -> SupervisorReport? in
            guard lab.record?.owner.isAlive == true, let text = HostFiles.text(answers) else {
                throw Hopeless("the lab has ended")
            }
            // What follows the last newline is still being written.
            let lines = text.split(separator: "\n", omittingEmptySubsequences: false).dropLast()
            for line in lines.dropFirst(read.withLock { $0 }) {
                read.withLock { $0 += 1 }
                let report = try JSONDecoder().decode(SupervisorReport.self, from: Data(line.utf8))
                guard case .says(let words) = report else { return report }
                tell(words)
            }
            return nil
        }
    }

    /// The request that waits for a sandbox's supervisor, which nobody finds again; nil if there is none.
    static func take(from sandbox: Sandbox) -> ResumeRequest? {
        guard let request = saved(Self.self, at: file(in: sandbox.folder)) else { return nil }
        unlink(file(in: sandbox.folder))
        return request
    }

    /// Passes a report on to whoever asked; it is no error if he is gone.
    func answer(_ report: SupervisorReport) {
        let file = open(answers, O_WRONLY | O_APPEND | O_CLOEXEC)
        if file >= 0 { report.write(to: FileHandle(fileDescriptor: file, closeOnDealloc: true)) }
    }
}
