import ArgumentParser
import Basics
import DrillEngine
import Evidence
import Foundation
import Gate
import Runbooks

/// The command line: each command is a thin layer over the modules that do the work.
@main
struct Drillctl: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "drillctl",
        abstract: "Run recovery drills in a lab that cannot reach prod.",
        discussion: """
            Exit status:
              0    success, or the answer is yes
              1    the answer is no: something is missing, not drillable, or not passed
              2    error; standard error says why, and what to do next
              3    only from apply: no changed file can take effect in the lab
              64   the command line is wrong
              130  stopped by Ctrl-C and cleaned up (143: SIGTERM, 129: terminal closed)
            """,
        version: PackageVersion.number,
        groupedSubcommands: [
            CommandGroup(name: "Project", subcommands: [Init.self, Validate.self]),
            CommandGroup(
                name: "Lab",
                subcommands: [
                    Up.self, WatchCommand.self, Restore.self, SSH.self, Shell.self, ForwardCommand.self,
                    Down.self,
                    Release.self, List.self,
                    Reap.self,
                ]),
            CommandGroup(
                name: "Host", subcommands: [Setup.self, Doctor.self, MakeCheckpoint.self, CacheCommand.self]),
            CommandGroup(
                name: "Drills",
                subcommands: [
                    Run.self, ApplyCommand.self, ParityCommand.self, PlanCheck.self, Use.self, Explain.self,
                    Mutate.self, Break.self,
                    GameDayCommand.self,
                ]),
            CommandGroup(
                name: "Evidence",
                subcommands: [
                    RunbookCommand.self, MapCommand.self, OperatorsGate.self, Verdicts.self, Verify.self,
                    Secrets.self, HeadCommand.self, KeyCommand.self, ReportCommand.self, History.self,
                    Recheck.self, Trace.self, Bench.self,
                ]),
            CommandGroup(name: "Internal", subcommands: [Supervise.self]),
        ])

    /// Runs the command that was named, and exits with a status from the table above.
    static func main() async {
        ProgramOutput.prepare()
        Reporter.shared.speak(as: "drillctl")
        if Overview.isAsked(by: Array(CommandLine.arguments.dropFirst())) {
            return print(Overview.helpMessage())
        }
        do {
            // This comes first, since `--quiet` stops it when it is parsed.
            WaitingNotice.shared.start(as: "drillctl")
            defer { WaitingNotice.shared.stop() }
            var command = try parseAsRoot()
            _ = TemporaryFolder.leftovers
            if var asynchronous = command as? any AsyncParsableCommand {
                try await asynchronous.run()
            } else {
                try command.run()
            }
            if let problem = Output.problem { throw problem }
        } catch let help as CleanExit {
            // A group such as `drillctl map` does nothing by itself. It must fail, or a script that forgot the subcommand
            // would continue.
            tell("name one of its subcommands")
            try? FileHandle.standardError.write(contentsOf: Data("\n\(fullMessage(for: help))\n".utf8))
            Foundation.exit(ExitCode.validationFailure.rawValue)
        } catch {
            leave(with: error)
        }
    }

    /// Prints an error and exits; the parser prints help and usage errors itself.
    private static func leave(with error: any Error) -> Never {
        if error is ExitCode { Interrupt.passOn() }
        let problem = error is ExitCode ? Output.problem : nil
        if problem == nil, error is ExitCode || exitCode(for: error) != .failure { exit(withError: error) }
        if let mistakes = error as? RunbookError {
            for mistake in mistakes.problems { tell("\(mistake)") }
        } else if let failure = error as? BringUpFailure {
            failure.lines.forEach(tell)
        } else {
            tell(inWords(problem ?? error))
        }
        Foundation.exit(ExitStatus.couldNot.rawValue)
    }
}

/// An error as text for a person; Foundation's own errors keep the reason and the file apart.
private func inWords(_ error: any Error) -> String {
    guard let cocoa = error as? CocoaError else { return "\(error)" }
    return [cocoa.filePath, cocoa.localizedDescription].compactMap(\.self).joined(separator: ": ")
}

/// The exit statuses of a command that did not succeed; ``Drillctl``'s help explains them.
enum ExitStatus {
    /// The answer is no.
    static let no = ExitCode(1)
    /// The command could not do its work.
    static let couldNot = ExitCode(2)
    /// A change has no file that can take effect in the lab, and nothing is wrong.
    static let nothingToApply = ExitCode(3)
}
