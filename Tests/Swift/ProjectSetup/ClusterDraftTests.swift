import FaultsAndProbes
import JobWatching
import Runbooks
import Testing

@testable import ProjectSetup
@testable import Surveys

/// The faults and the manual steps that `init` drafts for the built-in cluster.
struct ClusterDraftTests {
    private static let volume = "/mnt/volumes/pvc-1"
    private let database = FoundData(.postgres, "erp", in: .machine("pi1"), ["database": "erp"])

    private func onClaim(_ kind: MachineStore.Kind, path: String? = nil) -> FoundData {
        var data = FoundData(kind, "documents", in: .claim("erp/documents"), ["path": path])
        data.claims = ["erp/documents"]
        return data
    }

    /// A lab with one file on a claim, which was last written at a time.
    private func lab(written: Int) -> LabSurvey {
        var root = LabSurvey.Item(.volume, "of claim erp/documents", in: "Kubernetes")
        root.about = ["path": Self.volume, "machine": "pi1"]
        var file = LabSurvey.Item(.file, "1.pdf", in: "Kubernetes")
        file.within = "volume \(root.name)"
        file.facts = ["size": "9", "content": "a"]
        file.trace = Trace(born: 1, written: written)
        return LabSurvey(items: [root, file])
    }

    /// The case's lines for a section that has touched that file, and has taken some stores back to a backup.
    private func keys(restoring stores: [FoundData], from backup: String) -> String {
        let restoration = Restoration(from: lab(written: 1), to: lab(written: 2), backups: [:]) { _ in false }
        let seen = Observation(restoration: restoration, rolledBack: stores, readBackups: [("pi1", backup)])
        let contents = LabContents(data: stores)
        let loss = ServiceLoss(of: seen, in: LabData(in: lab(written: 1)), stores: stores, others: .init())
        return RestoreDraft(seen: seen, loss: loss, contents: contents)
            .drill(following: "Restore", backup: [], stores: [], onBase: true).keys.joined(separator: "\n")
    }

    @Test(arguments: ["/backups/erp.dump", "\(volume)/erp.dump"])
    func `a section that restores a database loses only that`(backup: String) {
        let keys = keys(restoring: [database], from: backup)
        #expect(keys.contains("kind: postgres") && !keys.contains("erp/documents"))
    }

    @Test func `a claim is deleted unless it has the backup`() {
        let stores = [onClaim(.folder)]
        #expect(keys(restoring: stores, from: "/backups/a.tar").contains("use: claim.delete"))
        #expect(!keys(restoring: stores, from: "\(Self.volume)/a.tar").contains("inject"))
    }

    @Test func `a database beside its backup is deleted alone`() {
        let keys = keys(restoring: [onClaim(.sqlite, path: "a.db")], from: "\(Self.volume)/a.bak")
        #expect(keys.contains("{use: data.delete, kind: sqlite") && !keys.contains("claim.delete"))
    }

    @Test(arguments: [
        ("", "- {block: 'kubectl get nodes', under: 'A power cut', nth: 1,"),
        ("[HUMAN] Switch it on.\n\nThen:\n\n", "- {prose: 'Switch it on.', under: 'A power cut',"),
    ])
    func `the power comes back`(prose: String, rule: String) throws {
        let runbook = try Runbook(
            text: "# A power cut\n\n\(prose)```sh\nkubectl get nodes\n```\n", name: "R.md")
        var draft = try ClusterDrills(following: runbook.procedures, besides: [])
        draft.addDisasters(worker: nil, usesVault: false)
        #expect(draft.drills[0].stepRules.last == rule + " manual: {minutes: 2, does: bring-back}}")
        #expect(draft.notes.isEmpty)
    }

    @Test(arguments: [true, false])
    func `a missing section gets no drill that each commit must pass`(usesVault: Bool) throws {
        var draft = try ClusterDrills(following: [], besides: [])
        draft.addDisasters(worker: "pi3", usesVault: usesVault)
        #expect(draft.drills.map(\.name) == (usesVault ? ["NodeKill"] : ["PowerCut", "NodeKill"]))
        #expect(draft.drills.filter { $0.classes.contains("gitops") }.isEmpty)
        #expect(draft.notes.count { $0.hasPrefix("not covered") } == (usesVault ? 2 : 0))
    }
}
