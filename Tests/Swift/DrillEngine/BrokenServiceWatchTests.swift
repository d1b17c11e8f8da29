import Testing

@testable import DrillEngine
@testable import DrillLab

struct BrokenServiceWatchTests {
    private func service(_ name: String, up: Double? = nil, died: Int = 0, restarts: Bool = true) -> Service {
        Service(
            name: name, workload: name, uptime: up, isRestarting: up == nil && restarts,
            death: died == 0 ? nil : .init(id: "\(died)", how: "exit 1", lived: 1, count: died))
    }

    private func broken(_ earlier: [Service], _ now: [Service], needed: Set<String> = []) -> [String] {
        BrokenServiceWatch.broken(among: now, after: earlier, calmSeconds: 30, needed: needed).map(\.name)
    }

    @Test func `a crash loop is certain only once nothing else is starting`() {
        let now = [service("app", died: 4)]
        #expect(broken([service("app", died: 3), service("db", up: 40)], now) == ["app"])
        #expect(broken([service("app", died: 3), service("db", up: 10)], now) == [])
        #expect(broken([service("app", died: 3), service("db")], now) == [])
    }

    @Test func `a service that has recovered or died only twice may still come`() {
        #expect(broken([service("app", died: 4)], [service("app", up: 5, died: 4)]) == [])
        #expect(broken([service("app", died: 1)], [service("app", died: 2)]) == [])
    }

    @Test func `a unit that systemd has given up counts only if it ran before the change`() {
        let failed = [service("app", died: 1, restarts: false)]
        #expect(broken(failed, failed, needed: ["app"]) == ["app"])
        #expect(broken(failed, failed) == [])
    }
}
