import ArgumentParser
import DrillEngine
import DrillLab
import DrillManifest
import Foundation
import Machines
import Watch

/// Keeps a lab up, and applies and judges each saved file.
struct WatchCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "watch",
        abstract: "Keep the lab running, and apply and check each file that you save.",
        discussion: """
            When you save a file, it runs only the action that `changes` in profile.yml gives for that file, \
            such as a push or a `tofu apply`. For any other file that the plays read, the plays run again. \
            It then prints one line: healthy, or what broke, with its last log lines. A saved runbook is \
            checked, and its edited sections are drilled in a second sandbox. Nothing here counts for the \
            gate. docs/reference/watch.md has the details.

            In a repository of Argo CD Applications, each save is pushed and synced: see docs/guides/02-charts.md.

            `drillctl ssh`, `shell`, `forward`, `restore` and `down` work with this lab. Ctrl-C ends it.

            Example:
              $ drillctl watch --profile cluster
            """)

    /// In seconds: long enough to replace a pod, and short enough that the user still remembers the edit.
    static let usualGrace = 5

    @OptionGroup var choice: ProfileChoice
    @Option(
        help: ArgumentHelp(
            "How long the probes may fail after a change before the lab counts as unhealthy.",
            valueName: "seconds"
        ))
    var grace = Self.usualGrace

    func validate() throws {
        guard (0...3600).contains(grace) else { throw ValidationError("--grace is from 0 to 3600 seconds.") }
    }

    func run() async throws {
        let environment = try choice.environment()
        let grace = Duration.seconds(grace)
        try await Interrupt.guarding("the watch") {
            var session: WatchSession?
            try await Supervisor.alone(in: environment.runs) {
                try Self.checkNoLabIsUp(in: environment.runs)
                session = try await WatchSession(
                    environment, purpose: SandboxRoll.watched, grace: grace, report: Self.show)
            }
            let files = environment.profile.profileFiles
            let folders = [files.folder] + files.clones.map(\.tree.folder)
            tell("watching \(folders.joined(separator: ", ")) until Ctrl-C")
            try await session?.run()
        }
    }

    /// Throws if a lab is up: `watch` cannot take over its sandbox, and ending it would lose changes made by hand.
    private static func checkNoLabIsUp(in runs: RunFolders) throws {
        guard let lab = SandboxRoll(runs: runs).labs.first else { return }
        throw DrillError(
            lab.isWatched
                ? "\(lab.id) is already being watched"
                : "\(lab.id) is up, and `drillctl watch` needs its own lab",
            lastSeen: lab.record.map { "`\($0.purpose)`, pid \($0.owner.pid), profile \($0.profile)" },
            next: "end it with `drillctl down`, which discards all changes to it")
    }

    @Sendable private static func show(_ event: WatchEvent) {
        let now = Calendar.current.dateComponents([.hour, .minute, .second], from: Date())
        let time = [now.hour, now.minute, now.second].map { String(format: "%02d", $0 ?? 0) }.joined(
            separator: ":")
        let (line, details) = event.text
        answer(([line.map { "\(time) \($0)" }].compactMap(\.self) + details).joined(separator: "\n"))
    }
}
