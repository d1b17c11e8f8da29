import Foundation
import Testing

@testable import Evidence

/// What evidence says about providers, cases that were not run, notes and mutations.
@Suite struct ProviderEvidenceTests {
    private let scratch: Scratch
    private let trail: SampleTrail
    private let skipped = SkippedCase(
        drill: "PowerCut", case: "clocks long past", missingCapabilities: ["clock"],
        command: "make drill PROVIDER=qemu")

    init() throws {
        scratch = try Scratch()
        trail = SampleTrail(in: scratch.folder)
    }

    @Test func `a case can be listed as not run after another has begun, and the trail verifies`() throws {
        let run = try trail.open()
        try trail.pass("sealed", in: run)
        try run.skip(skipped)
        try run.skip(skipped)
        let list = try EvidenceStore(root: trail.root).verdicts()
        #expect(list.skipped == [skipped])
        #expect(list.verdicts.map(\.result) == [.passed])
        #expect(try EvidenceTrail(verifying: trail.root).isSound)
    }

    @Test func `a damaged list of cases that were not run is an error that names the file`() throws {
        let run = try trail.open()
        try Data("{}".utf8).write(to: run.folder.appending(path: "not-run.json"))
        let error = #expect(throws: EvidenceError.self) { try VerdictList(run: run.folder) }
        #expect(error?.description.contains("not-run.json cannot be read") == true)
    }

    @Test func `the table shows the provider's limits, notes and what was not run`() throws {
        var record = RunRecord()
        record.provider = "containers"
        record.providerLimits = ["A killed machine loses no unflushed write."]
        let run = try EvidenceStore(root: trail.root).openRun(record, signedBy: nil)
        var verdict = trail.passed("sealed")
        verdict.sandbox = .init(of: record)
        verdict.notes = ["At prod's schedule that is a day of writes."]
        verdict.dirty = false
        try run.beginCase(verdict, redactor: .none).finish(verdict)
        try run.skip(skipped)
        #expect(verdict.sandbox.accelerator == "none")
        #expect(
            try VerdictList(run: run.folder).table() == """
                CASE                         VERDICT  LONGEST OUTAGE  RECOVERY                   LOST
                VaultSeal / sealed           passed   none            3 min 45 s of 10 min 00 s  0 of 2
                PowerCut / clocks long past  not run  -               -                          -

                not run: PowerCut / clocks long past: needs clock; run it with: make drill PROVIDER=qemu
                note: VaultSeal / sealed: At prod's schedule that is a day of writes.

                provider containers: `drillctl report` shows its limits, and what was compared

                run \(run.id): 1 passed, 0 failed, 0 unproven, 1 not run

                """)
    }

    @Test(arguments: [(true, true), (true, false), (false, true)])
    func `a mutation is a control even in a run of verdicts`(inDraft: Bool, atEnd: Bool) throws {
        var (draft, ended) = (trail.draft("sealed"), trail.draft("sealed"))
        draft.mutation = inDraft ? "step 3 removed" : nil
        ended.mutation = atEnd ? "step 3 removed" : nil
        try trail.open().beginCase(draft, redactor: .none).finish(ended)
        let checked = try EvidenceTrail(verifying: trail.root)
        #expect(checked.isSound)
        #expect(checked.cases.map(\.entry.shelf) == [.controls])
    }

    @Test func `mutation runs stay out of the runs and the chain of their store`() throws {
        let store = EvidenceStore(root: trail.root)
        let run = try trail.open()
        try trail.pass("sealed", in: run)
        let mutations = SampleTrail(root: store.mutations.root, key: nil)
        try mutations.pass("sealed", in: mutations.open())
        #expect(try store.runs() == [run.id])
        #expect(throws: EvidenceError.self) { try store.runFolder("mutations") }
        let checked = try EvidenceTrail(verifying: trail.root)
        #expect(checked.cases.count == 1 && checked.notes.isEmpty)
    }
}
