import Evidence
import Testing

@testable import JobWatching
@testable import Surveys

/// Where a copy must be, so that it outlives its data.
struct CopyPlaceTests {
    private static let longhorn = [
        (claim: "erp/data", folder: "/mnt/data"), (claim: "erp/copies", folder: "/mnt/copies"),
    ]

    /// The gap of a file on pi1, in a claim or in a folder, that a job copies each day.
    private func gap(
        ofDataIn claim: String?, copiedTo path: String, on machine: String, tried: Set<Int> = [1]
    ) throws -> DataTable.Gap? {
        var root = LabSurvey.Item(
            claim == nil ? .folder : .volume, claim.map { "of claim \($0)" } ?? "/mnt/data", in: "pi1")
        root.about = ["path": "/mnt/data", "machine": "pi1"]
        var file = LabSurvey.Item(.file, "/mnt/data/invoice", in: "pi1")
        file.within = "\(root.kind.rawValue) \(root.name)"
        file.facts = ["size": "9", "content": "a"]
        let data = LabData(in: LabSurvey(items: [root, file]))
        var job = BackupJobs.Job(scheduled: ScheduledJob(LabCommand("copy")))
        job.read = ["pi1": ["/mnt/data/invoice"]]
        job.leave([path], on: machine, besideClaims: Self.longhorn)
        let coverage = DataCoverage(
            data: data, jobs: [1: job], replicatedClaims: Set(Self.longhorn.map(\.claim)))
        return coverage.row(
            of: try #require(data.parts.first), restores: [], besides: [], statedPause: 86_400, tried: tried
        ).gap
    }

    @Test(arguments: ["pi1", "pi2"])
    func `another volume of the same storage is no place for a copy`(machine: String) throws {
        #expect(try gap(ofDataIn: "erp/data", copiedTo: "/mnt/copies/a.tar", on: machine) == .inSameStorage)
    }

    @Test func `a drill of another job does not show that the copy is usable`() throws {
        #expect(try gap(ofDataIn: nil, copiedTo: "/srv/a.tar", on: "pi2", tried: [2]) == .notRestored)
    }

    @Test func `a replicated volume and a machine's own disk outlive each other`() throws {
        #expect(try gap(ofDataIn: "erp/data", copiedTo: "/srv/a.tar", on: "pi2") == nil)
        #expect(try gap(ofDataIn: nil, copiedTo: "/mnt/copies/a.tar", on: "pi1") == nil)
        #expect(try gap(ofDataIn: nil, copiedTo: "/srv/a.tar", on: "pi1") == .onSameMachine)
    }
}
