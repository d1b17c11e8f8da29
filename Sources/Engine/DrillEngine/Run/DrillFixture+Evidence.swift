import DrillLab
import DrillManifest
import Evidence
import Foundation
import Machines
import Provisioning

extension DrillFixture {
    func openRun(on shelf: EvidenceShelf, in store: EvidenceStore?, digests: Digests) async throws
        -> EvidenceRun
    {
        var record = try describeLab()
        record.shelf = shelf
        let commit = await Commit(of: subject.checkout)
        record.commit = commit.id
        record.dirty = isDirty(commit, digests: digests)
        record.gameDay = subject.settings.gameDay
        record.digests = digests

        let store = store ?? usualStore(for: shelf)
        let run = try store.openRun(record, signedBy: SigningKey.standard())
        try DownloadRecord.copy(from: checkpoint, to: run)
        // A script that starts a run can ask for the run's id in a file.
        if let noteFile = subject.settings.runNote {
            try run.record.id.write(toFile: noteFile, atomically: false, encoding: .utf8)
        }
        return run
    }

    private func describeLab() throws -> RunRecord {
        var record = RunRecord()
        record.provider = checkpoint.description.provider
        record.providerLimits = try limitsOfLab()
        record.reachableHosts = reachableHosts()
        record.profile = environment.profile.name
        record.wallLowered = try IsolationPolicy().isLowered
        record.accelerator = checkpoint.virtualization.map { chosen in
            .init(name: chosen.accelerator.rawValue, tried: chosen.tried, reason: chosen.reason)
        }
        return record
    }

    /// Returns sentences that say what this lab cannot test; nil if there are none.
    private func limitsOfLab() throws -> [String]? {
        var limits = checkpoint.limits
        if let leftOut = try LeftOutTasks(of: checkpoint) { limits.append(leftOut.sentence) }
        return limits.isEmpty ? nil : limits
    }

    /// Returns the outside hosts that the lab may download from during the run; nil if there are none.
    private func reachableHosts() -> [String]? {
        // When a change is applied, the lab runs first the old project and then the changed one, so the hosts of both count.
        let hosts = [environment, subject].flatMap(\.profile.hostsDuringDrills)
        return hosts.isEmpty ? nil : Set(hosts).sorted()
    }

    private func usualStore(for shelf: EvidenceShelf) -> EvidenceStore {
        let verdictStore = subject.evidence
        if shelf == .verdicts { return verdictStore }
        return EvidenceStore(root: verdictStore.root.appending(path: shelf.rawValue))
    }

    /// Whether the files that the run tests may differ from the files in `commit`.
    private func isDirty(_ commit: Commit, digests: Digests) -> Bool {
        // Outside a snapshot, as under `drillctl watch`, the files can change at any time.
        let mayChange = !Snapshot.contains(subject.checkout.path)
        let hasEditedClone = digests.clones?.values.contains(ProfileFiles.Clone.edited) == true
        return isProgramOutOfDate() || commit.dirty || mayChange || hasEditedClone
    }

    /// Returns whether this program is older than its source files, and tells the user if so.
    private func isProgramOutOfDate() -> Bool {
        let checkout = subject.checkout
        guard checkout.isSourceOfThisProgram,
            let source = BuildAge.own.newerSource(in: Snapshot.original(of: checkout.path))
        else { return false }
        environment.say(
            "this program is older than \(source), so its evidence is marked as coming from a dirty tree; "
                + "next: \(checkout.advice("run", inClone: "drill"))")
        return true
    }
}
