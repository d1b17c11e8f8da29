import Foundation
import Testing

@testable import Evidence

/// A verdict that contradicts its own journals is reported, whoever signed it.
@Suite struct CaseJudgementTests {
    /// What is reported about a case with this ledger, this verdict and these entries in its journal.
    private func complaints(
        ledger: String?, verdict change: (inout Verdict) -> Void = { _ in }, confirms: Bool = true,
        isWholeFirst: Bool = false
    ) async throws -> [String] {
        try await withScratch { folder in
            let trail = SampleTrail(in: folder)
            let one = try trail.begin("one", in: trail.open())
            try one.journal.record(.inject(.init(fault: "seal", target: "pi2", detail: "by hand")))
            if isWholeFirst {
                try one.journal.record(.whole(.init(seen: [:], seconds: 1)))
                try await Task.sleep(for: .milliseconds(5))
            }
            if confirms {
                try one.journal.record(
                    .confirmed(.init(fault: "seal", target: "pi2", vantage: "pi1", seen: "503")))
            }
            try one.journal.record(.whole(.init(seen: [:], seconds: 1)))
            if let ledger {
                try Data(ledger.utf8).write(to: one.folder.appending(path: CaseFiles.ledger))
            }
            var verdict = trail.passed("one")
            change(&verdict)
            try one.finish(verdict)
            let read = try EvidenceTrail(verifying: trail.root)
            #expect(read.cases[0].verdict.result != .passed || read.isSound)
            return read.problems.map(\.words)
        }
    }

    private let sound = SampleTrail.ledger(answer: "acknowledged")

    @Test func `a sound case has no complaint`() async throws {
        #expect(try await complaints(ledger: sound) == [])
        #expect(
            try await complaints(ledger: nil) {
                $0.result = .unproven
                $0.ledger.lost = nil
            } == [])
    }

    @Test func `a verdict of checks needs no fault, and passes only if they hold`() async throws {
        func complaints(_ kind: Verdict.Kind, holds: [Bool], ledger: String?) async throws -> [String] {
            try await self.complaints(
                ledger: ledger,
                verdict: {
                    ($0.kind, $0.fault) = (kind, nil)
                    $0.checks = holds.map { .init(name: "nodes", holds: $0, seen: "3") }
                }, confirms: false)
        }
        #expect(try await complaints(.gate, holds: [true], ledger: nil) == [])
        #expect(try await complaints(.apply, holds: [true], ledger: sound) == [])
        for holds in [[], [true, false]] {
            let said = try await complaints(.gate, holds: holds, ledger: nil)
            #expect(said.count == 1 && said[0].contains("no checks or a failed check"))
        }
        #expect(
            try await complaints(.apply, holds: [true], ledger: nil).contains {
                $0.contains("no ledger.jsonl")
            })
    }

    @Test func `a ledger that says otherwise`() async throws {
        let words = "the writes in its ledger do not match the verdict"
        #expect(try await complaints(ledger: sound) { $0.ledger.acknowledged = 3 } == [words])
        #expect(try await complaints(ledger: sound) { $0.outageSeconds = ["app": 3] } == [words])
        #expect(
            try await complaints(ledger: SampleTrail.ledger(answer: "refused"))
                == [words, "it passed, but its ledger shows a problem: app: invented: 1"])
        #expect(try await complaints(ledger: nil) == ["it has no ledger.jsonl to judge"])
        #expect(
            try await complaints(ledger: "nonsense\n\n").first?.contains(
                "line 1: it is not a valid ledger line") == true)
    }

    @Test func `a journal that says otherwise`() async throws {
        let untold =
            "it passed, but its journal does not record a fault, its confirmation and a healthy lab afterwards"
        #expect(try await complaints(ledger: sound, confirms: false) == [untold])
        #expect(try await complaints(ledger: sound, isWholeFirst: true) == [untold])
        // Negative, because the test writes its journal in almost no time: any real duration would be long enough.
        #expect(
            try await complaints(ledger: sound) { $0.recoverySeconds = -1 }
                == ["its journal records a longer recovery than the verdict"])
        #expect(
            try await complaints(ledger: sound) { $0.recoverySeconds = 700 }
                == ["it passed, but took longer than its budget"])
    }

    @Test func `an end that is not of its beginning`() async throws {
        #expect(
            try await complaints(ledger: sound) { $0.drillSHA256 = nil }
                == ["its end entry names a different case than its start entry"])
    }
}
