import DrillManifest
import Evidence
import Testing

@testable import Judges

/// Judges recorded changes of charts again, with declarations or another base.
struct WorkloadCheckTests {
    private func replay(_ name: String, _ edit: (inout CaseRecord) throws -> Void = { _ in }) async throws
        -> Verdict
    {
        var record = try await ReplayTests.record("charts-\(name)")
        try edit(&record)
        return Ruling.verdict(on: record)
    }

    @Test(arguments: [
        "liveness", "restart-target", "two-writers", "no-drain", "rolling-update", "lease-read-once",
    ])
    func `the advised entry is enough, and is listed for the approval`(name: String) async throws {
        let entries = try await replay(name).reason.matches(of: /--may-differ '(.*?)'/).map { String($0.1) }
        let found = try await replay(name) { $0.rules?.mayDiffer += entries }
        #expect(found.result == .passed, "\(found.reason)")
        #expect(found.change?.effects.count { $0.kind == .declared && entries.contains($0.what) } == 1)
    }

    @Test func `a lease that the base has not renewed either is not blamed on the change`() async throws {
        let found = try await replay("restart-target") { record in
            let after = try #require(record.change?.workloads?.after)
            var same = WorkloadRecord(before: after, oldContainers: [])
            same.after = after
            record.change?.workloads = same
        }
        #expect(found.result == .passed, "\(found.reason)")
    }

    @Test(arguments: [WorkloadRecord.Rotation.unnoticed, .notTried("no token")])
    func `a rotation that shows nothing is no pass`(rotation: WorkloadRecord.Rotation) async throws {
        let found = try await replay("lease-read-again") {
            $0.change?.workloads?.rotations = ["shop/database": rotation]
        }
        #expect(found.result == .unproven)
    }

    @Test func `a file that a pod rewrites passes only because new pods do that in the base too`()
        async throws
    {
        let found = try await replay("ok-rewritten-state") { record in
            for index in record.survey?.readings.indices ?? 0..<0 {
                record.survey?.readings[index].quietRuns = []
            }
        }
        #expect(found.result != .passed && found.reason.contains("state"))
    }

    @Test func `a probe that could not be tried is no pass`() async throws {
        let found = try await replay("liveness") {
            $0.change?.workloads?.trials = [
                .init(name: "liveness probe of a/b", error: "gRPC", wasTried: false)
            ]
        }
        #expect(found.result == .unproven && found.reason.contains("could not be tried"))
    }

    @Test func `what the lab ignores is offered for an approval`() async throws {
        let found = try await replay("network-policy")
        #expect(found.cause == .notApplied && found.change?.appliesNothing != true)
        #expect(found.change?.notApplied.map(\.path) == ["NetworkPolicy shop/only-this-namespace"])
    }

    @Test func `the survey finds it in a chart that could not be rendered`() async throws {
        let found = try await replay("network-policy") {
            $0.change?.ignored = IgnoredRecord(IgnoredFields(["network policies": ["NetworkPolicy"]]))
        }
        #expect(found.change?.notApplied.map(\.path) == ["NetworkPolicy shop/only-this-namespace"])
    }
}
