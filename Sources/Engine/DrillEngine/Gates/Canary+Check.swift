import Basics
import DrillLab
import DrillManifest
import FaultsAndProbes
import Machines
import Provisioning
import Runbooks

extension Canary {
    func check(_ run: CheckRun, of profile: Profile, in testbed: Testbed) async throws {
        let section = try section(in: profile.profileFiles)
        for (name, probe) in links {
            guard let seen = try? await probe.check(in: testbed) else { continue }
            throw DrillEnding.unproven(
                "link \"\(name)\" already succeeds before the runbook is followed, so it cannot show "
                    + "that the runbook works; seen: \(seen.asQuote)")
        }

        // A wrong name often shows only in a later step's wait, so the links are checked after a failed step too.
        var failedStep: String?
        do {
            try await run.follow(
                section, human: profile.manualSteps(),
                stepDeadline: (stepTimeout ?? profile.manifest.settle) * testbed.slowdown)
        } catch DrillEnding.failed(let reason) {
            failedStep = reason
        }
        try await checkLinks(in: testbed, recordingIn: run)
        if let failedStep { await run.record("the runbook", holds: false, seen: failedStep) }
    }

    /// Waits for one link after the other, up to the first that does not hold.
    private func checkLinks(in testbed: Testbed, recordingIn run: CheckRun) async throws {
        for (index, (name, probe)) in links.enumerated() {
            do {
                let seen = try await eventually(
                    name, within: within * testbed.slowdown, every: probe.interval * testbed.slowdown
                ) { try await probe.check(in: testbed) }
                await run.record("link \"\(name)\"", holds: true, seen: seen.asQuote)
            } catch let error as WaitError {
                await run.record("link \"\(name)\"", holds: false, seen: error.lastSeen.asQuote)
                let later = links.dropFirst(index + 1).map(\.name).joined(separator: ", ")
                if !later.isEmpty { await run.note("Not checked after the broken link: \(later).") }
                return
            }
        }
    }
}
