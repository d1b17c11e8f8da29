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
        record.dirty = try isDirty(commit, digests: digests)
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
    private func isDirty(_ commit: Commit, digests: Digests) throws -> Bool {
        let commitChangedSincePreparation = preparedAt != nil && preparedAt != commit
        let hasEditedClone = digests.clones?.values.contains(ProfileFiles.Clone.edited) == true
        return try isOutOfDate() || commit.dirty || commitChangedSincePreparation || hasEditedClone
    }

    /// Returns whether this program or the lab is older than its source files, and tells the user if so.
    private func isOutOfDate() throws -> Bool {
        let checkout = subject.checkout
        var reasons: [String] = []
        if checkout.isSourceOfThisProgram, let source = BuildAge.own.newerSource(in: checkout.path) {
            reasons.append("this program is older than \(source)")
        }
        if try !builder.isCurrent(checkpoint) {
            reasons.append("image or plays were edited since this lab was built")
        }
        for reason in reasons {
            let command = checkout.advice("run", inClone: "drill")
            environment.say(
                "\(reason), so its evidence is marked as coming from a dirty tree; next: \(command)")
        }
        return !reasons.isEmpty
    }
}
