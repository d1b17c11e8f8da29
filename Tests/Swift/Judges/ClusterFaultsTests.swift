import Testing

@testable import Judges

/// Which faults of routes and Services count against a change or a save.
struct ClusterFaultsTests {
    private let missingPort = ClusterFault.missingPort(
        kind: "Ingress", route: "shop/shop", service: "shop/shop", port: "80")
    private var faults = ClusterFaults(before: [])

    /// Saves files with which the lab has these faults, and returns the sentences of those that count.
    private mutating func save(_ version: String, _ found: ClusterFault...) -> [String] {
        faults.beginSave()
        faults.update(with: found, ofVersion: version)
        let new = faults.new
        if new.isEmpty { faults.markHealthy() } else { faults.markReported(forVersion: version) }
        return new.map(\.sentence)
    }

    @Test mutating func `a fault counts through further edits, until a save without a change accepts it`() {
        let sentence = "Ingress shop/shop names port 80 of Service shop/shop, which does not exist"
        #expect(save("edit", missingPort, missingPort) == [sentence])
        faults.update(with: [missingPort], ofVersion: "edit")
        #expect(faults.new == [missingPort], "another look is no save")
        #expect(save("another edit", missingPort) == [sentence])
        #expect(save("another edit", missingPort).isEmpty)
        #expect(faults.old == [missingPort])
    }

    @Test(arguments: [
        ("charts-worker-labels", ["Service shop/shop leads to 2 pods"]), ("charts-ok-route", []),
    ])
    func `a recorded rollout has the faults that its change has caused`(name: String, words: [String])
        async throws
    {
        let found = try #require(await ReplayTests.record(name).change?.workloads?.faults).new.map(\.sentence)
        #expect(found.isEmpty == words.isEmpty && words.allSatisfy(found.joined().contains))
    }

    @Test mutating func `a fault that was fixed counts again`() {
        faults = ClusterFaults(before: [missingPort])
        #expect(save("fix").isEmpty)
        #expect(save("edit", missingPort).count == 1)
    }

    @Test mutating func `a job that could not start counts once the lab has been healthy`() {
        let old = ClusterFault.stuckJob(job: "shop/mail", kind: "Secret", name: "relay", key: "")
        let new = ClusterFault.stuckJob(job: "shop/backup", kind: "Secret", name: "login", key: "word")
        #expect(save("first", old).isEmpty)
        #expect(
            save("edit", old, new) == [
                "CronJob shop/backup cannot start its pod: Secret login has no key word"
            ])
    }

    @Test mutating func `a fault of the base outlasts its pods`() {
        func refusing(_ pod: String, port: Int = 80) -> ClusterFault {
            .refusingPods(service: "shop/shop", port: port, count: 2, refusing: [pod])
        }
        faults = ClusterFaults(before: [
            refusing("worker-1"), .differingPods(page: "a.test/", statuses: [200, 404]),
        ])
        let otherPage = ClusterFault.differingPods(page: "b.test/", statuses: [200, 404])
        let found = save(
            "edit", refusing("worker-2"), refusing("worker-2", port: 81),
            .differingPods(page: "a.test/", statuses: [200, 502]), otherPage)
        #expect(
            found == [
                refusing("worker-2", port: 81).sentence,
                "b.test/ answers 200 and 404 in turn, so its pods differ",
            ])
    }
}
