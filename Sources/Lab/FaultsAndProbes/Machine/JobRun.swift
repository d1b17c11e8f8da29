import DrillManifest
import EmbeddedPython
package import Provisioning
import StrictYAML

/// `job.run`: has a machine's own scheduler start one of its jobs now, and waits until that has ended.
package struct JobRun: Action, Component {
    static let keys = ["on", "job", "timeout"]

    package let job: String
    package let target: String
    private let timeout: Duration

    init(_ keys: YAMLMapping, _ components: Components) throws {
        job = try keys.require("job").string(
            matching:
                /\S+\.timer|\/etc\/cron\.\w+ly\/.+|(?:\/etc\/(?:ana)?cron|crontab of |timers of ).*: .+/,
            "a job such as `backup.timer`, `/etc/cron.daily/backup` or `crontab of root: NAME`")
        target = try components.machine(keys.require("on"))
        timeout = try keys["timeout"]?.duration() ?? .seconds(300)
    }

    package var summary: String { "the job `\(job)`" }

    /// The script that starts a job on a machine; with nil, it lists all jobs.
    package static func script(starting job: String?) -> String {
        let command = Python.command(running: Python.Components.jobs, importing: ["cron", "timers"])
        // Pass the name in a variable: a job that searches all command lines for a running copy of itself must not find it.
        return "JOB=\((job ?? "").asShellWord) exec "
            + command.map(\.asShellWord).joined(separator: " ")
    }

    package func perform(in testbed: Testbed) async throws {
        let name = "\(summary) on \(target)"
        let printed = try await testbed.runJob(
            name, by: Self.script(starting: job), on: target, timeout: timeout)
        let fields = printed.split(whereSeparator: \.isWhitespace)
        guard fields.count == 5 else { return }
        let schedule = fields.joined(separator: " ")
        if let why = try await Timetable.of([schedule], for: .cron)[schedule]?.whyNeverFires(schedule) {
            throw JobNeverRuns(name, because: why)
        }
    }
}

extension Testbed {
    /// Runs the script that starts a job, and returns what it has printed.
    ///
    /// - Throws: `JobNeverRuns`, or `NotYet` if it has run and failed.
    @discardableResult
    func runJob(_ name: String, by script: String, on machine: String? = nil, timeout: Duration) async throws
        -> String
    {
        let output = try await run(["bash", "-euo", "pipefail", "-c", script], on: machine, timeout: timeout)
        let said = output.lastLine ?? "exit status \(output.exit)"
        guard output.exit != JobNeverRuns.status else { throw JobNeverRuns(name, because: said) }
        guard output.exit == 0 else { throw NotYet("\(name): \(said)") }
        return output.stdout
    }
}
