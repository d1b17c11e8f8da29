import Evidence
import Testing

@testable import Judges
@testable import Surveys

struct AftermathTests {
    @Test func `a larger quota needs its one entry`() async throws {
        var record = try await ReplayTests.record("left-quota-raised")
        record.rules?.mayDiffer = []
        let found = Ruling.verdict(on: record)
        #expect(
            found.result == .failed
                && found.reason.contains(#"["pi1: file /etc/systemd/system/etcd.service.d/wider.conf"]"#))
    }

    @Test func `a verdict lists what its section has left`() async throws {
        let left = Ruling.verdict(on: try await ReplayTests.record("left-taken-back")).left ?? []
        for name in ["role watcher", "erp/incident", "RoleBinding erp/watcher", "data.damaged"] {
            #expect(left.count { $0.contains(name) } == 1, "\(left)")
        }
        #expect(Ruling.verdict(on: try await ReplayTests.record("left-policy-by-hand")).left == nil)
    }

    @Test(arguments: ["left-superuser", "left-key-in-log", "left-restart-off"])
    func `what is left behind gets no reboot and no quiet run`(name: String) async throws {
        let record = try await ReplayTests.record(name)
        #expect(record.rebooted == nil && record.survey?.readings.flatMap(\.quietRuns).isEmpty == true)
    }

    @Test(arguments: [(false, Verdict.Result.passed), (true, .failed)])
    func `new access is an effect of a change, unless a stranger gets it`(
        isOfStranger: Bool, result: Verdict.Result
    )
        async throws
    {
        var record = try await ReplayTests.record("apply-ok-counts-files")
        let old = try #require(record.survey?.readings.first)
        var after = old.after
        after.rights?.append(
            .init(
                holder: "office: role guest", deed: "read", targets: ["office: database books"],
                isOfStranger: isOfStranger))
        record.survey?.readings[0] = .init(after, length: old.length, wait: old.wait)
        let found = Ruling.verdict(on: record)
        #expect(
            found.result == result
                && found.change?.effects.contains { $0.what == "office: role guest" } == true)
    }

    @Test(arguments: [
        ("pi2: file /srv/app/app.ini", true), ("pi2: file /srv/app.broken/app.ini", true),
        ("pi2: file /srv/app/app.ini.bak", true),
        ("pi3: file /var/log/pods/app_0123456789abcdef/1.log", true),
        ("pi3: file /srv/app/app.ini", false), ("pi2: file /root/.bash_history", false),
        ("pi2: journal", false),
    ])
    func `a secret may be only where it was`(place: String, isFine: Bool) {
        let before = SecretPlaces([
            "pi2: file /srv/app/app.ini": ["token"],
            "pi2: file /var/log/pods/app_fedcba9876543210/0.log": ["token"],
        ])
        #expect(SecretPlaces([place: ["token"]]).new(since: before, renewed: []).isEmpty == isFine)
    }
}
