import Basics
import Boundary
import DrillLab
import DrillManifest
import Evidence
import FaultsAndProbes
import Machines
import Provisioning
import StrictYAML

/// The gate `Idempotence`: the profile's playbooks find nothing to change in the lab that they have built.
struct Idempotence {

    /// One way to run a playbook.
    enum Mode: String, CaseIterable {
        case check = "in check mode"
        /// A real second run; check mode skips commands, so only this shows whether they change anything.
        case real = "run again"

        var options: [String] { self == .check ? ["--check", "--diff"] : ["--diff"] }
    }

    /// The most lines of a task's diff that a verdict keeps, and the most characters of each.
    private static let diffLimit = (lines: 40, width: 200)

    func check(_ run: CheckRun, of profile: Profile, in testbed: Testbed) async throws {
        guard !profile.playbooks.isEmpty else { throw DrillEnding.unproven("`provision` has no playbook") }
        // Allow downloads, because a play may contact a server on every run, as `get_url` does.
        let downloads = try Downloads(of: profile.manifest)
        if downloads.configuration != nil {
            await run.note("The plays could reach the hosts under `downloads`.")
        }
        let timings = try Cache.standard().timings.of(
            profile: profile.name, provider: testbed.sandbox.provider.name,
            in: Snapshot.original(of: profile.folder))
        let progress = BringUp(timings: timings) { run.say($0) }
        try await downloads.offer(in: testbed, progress: progress) { testbed in
            try await replay(profile.playbooks, in: profile.viewOfPlays(in: testbed), recordingIn: run)
        }
    }

    /// Runs all playbooks in each mode.
    private func replay(_ playbooks: [AnsiblePlaybook], in testbed: Testbed, recordingIn run: CheckRun)
        async throws
    {
        let store = SecretStore(folder: testbed.sandbox.safe)
        var secrets = try Redactor(store.secrets())
        for mode in Mode.allCases {
            for playbook in playbooks {
                let name = "\(playbook.title) \(mode.rawValue)"
                run.say(name)
                let (exit, log, file) = try await playbook.run(with: mode.options, in: testbed)
                // A play that is not idempotent may have made new secrets, and a diff has both the old and the new.
                secrets = try secrets.adding(store.secrets())
                let results = PlaybookResults(file, without: secrets)
                for check in Self.checks(name, exit: exit, results: results, log: secrets.redact(log)) {
                    // A failed check has Ansible's error, or a diff.
                    let seen = check.holds ? check.seen : check.seen.asQuote
                    await run.record(check.name, holds: check.holds, seen: seen)
                }
            }
        }
    }

    /// What one run of a playbook shows: a check for each task that changed, and then one for the run.
    static func checks(_ name: String, exit: Int, results: PlaybookResults, log: String) -> [Verdict.Check] {
        let tasks = results.changes.map { change in
            let place = "changed on \(change.hosts.joined(separator: ", ")), in play \"\(change.play)\""
            return Verdict.Check(
                name: "task \"\(change.task)\" of \(name)", holds: false,
                seen: ([place] + shortened(change.diff)).joined(separator: "\n"))
        }
        guard exit == 0, results.unfinished.isEmpty else {
            let why = results.unfinished.isEmpty ? ["exit status \(exit)"] : results.unfinished
            // Put the summary on the first line, because a verdict's reason shows only that line.
            let (summary, details) = results.cause(log: log)
            let seen = "\(why.joined(separator: ", "))\(summary.map { ": \($0)" } ?? "")\n\(details)"
            return [Verdict.Check(name: name, holds: false, seen: seen)] + tasks
        }
        guard !results.recap.isEmpty else {
            return [Verdict.Check(name: name, holds: false, seen: "no task ran on any host")]
        }
        let tallies = results.recap.map { "\($0.host) ok=\($0.ok) changed=\($0.changed)" }
        let holds = results.recap.allSatisfy { $0.changed == 0 }
        return (holds ? [] : tasks) + [
            Verdict.Check(name: name, holds: holds, seen: tallies.joined(separator: ", "))
        ]
    }

    private static func shortened(_ text: String) -> [String] {
        let diff = text.split(whereSeparator: \.isNewline).map(String.init)
        let (lines, width) = diffLimit
        return diff.prefix(lines).map { $0.count > width ? "\($0.prefix(width))…" : $0 }
            + (diff.count > lines ? ["… and \(diff.count - lines) more lines"] : [])
    }
}
