import Basics
import Boundary
import DrillLab
import DrillManifest
import Foundation
import Machines

/// A further `drillctl`, in a session of its own, so that neither a closed terminal nor Ctrl-C ends it.
///
/// It is not started with swift-subprocess, which ends its processes together with their caller. That is right
/// everywhere but here.
package struct DetachedProcess: Sendable {
    /// The process's pid, which is also its session id.
    package let pid: Int32
    /// The process's standard output; end of file means that the process has closed it or has ended.
    let output: FileHandle

    static let program = HostFiles.built("drillctl")

    /// Starts `drillctl ARGUMENTS` with no standard input and its standard error in a log of its own.
    package static func start(_ arguments: [String], log: String) throws -> DetachedProcess {
        let pipe = Pipe()
        defer { try? pipe.fileHandleForWriting.close() }
        let errors = open(log, O_WRONLY | O_CREAT | O_TRUNC | O_APPEND | O_CLOEXEC, 0o600)
        guard errors >= 0 else {
            throw DrillError("cannot write \(log)", lastSeen: String(cString: strerror(errno)))
        }
        defer { close(errors) }
        let command = BlockingCommand(words: [program] + arguments, environment: Settings.current.variables)
        do {
            let pid = try command.detach(output: pipe.fileHandleForWriting.fileDescriptor, errors: errors)
            return DetachedProcess(pid: pid, output: pipe.fileHandleForReading)
        } catch {
            throw DrillError("\(program) could not be started", lastSeen: "\(error)")
        }
    }

    /// Its standard output, line by line, until its end; it can be read only once.
    package var lines: AsyncStream<String> {
        let (lines, line) = AsyncStream<String>.makeStream()
        // A separate thread, because a blocking read must not occupy a thread of the cooperative pool.
        Thread.detachNewThread { [output] in
            if let file = fdopen(dup(output.fileDescriptor), "r") {
                while let text = Self.readLine(from: file) { line.yield(text) }
                fclose(file)
            }
            line.finish()
        }
        return lines
    }

    private static func readLine(from file: UnsafeMutablePointer<FILE>) -> String? {
        var buffer: UnsafeMutablePointer<CChar>?
        var capacity = 0
        defer { free(buffer) }
        guard getline(&buffer, &capacity, file) >= 0, let buffer else { return nil }
        return String(cString: buffer).trimmingCharacters(in: .newlines)
    }
}

extension DrillEnvironment {
    /// The command line of a supervisor that reads the same files as this process.
    package var argumentsOfSupervisor: [String] {
        let project = settings.project?.path ?? ""
        return ["supervise", "--profile", profile.name, "--provider", provider.name]
            + (Snapshot.contains(project) ? ["--snapshot", project] : [])
    }
}
