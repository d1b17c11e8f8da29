import Synchronization
import Testing

@testable import DrillEngine
@testable import DrillLab
@testable import Judges

/// How long a service is watched, on a clock that only the watch's own pauses move.
struct CrashWatchTests {
    private final class Clock: Sendable {
        let seconds = Mutex(0.0)
    }

    /// Watches a lab whose services are a function of the seconds since the watch began.
    private func watch(
        allAreNew: Bool = false, _ lab: @escaping @Sendable (Double) -> [Service]
    ) async throws -> (dying: [String], down: [String], seconds: Double) {
        let now = Clock()
        let finding = try await CrashWatch(
            services: { lab(now.seconds.withLock(\.self)) }, isNew: { _ in allAreNew },
            sleep: { pause in now.seconds.withLock { $0 += pause } }
        ).run()
        return (finding.dying.map(\.name), finding.down.map(\.name), now.seconds.withLock(\.self))
    }

    private static func app(up: Double?, died: Int = 0, after lived: Double = 0) -> Service {
        Service(
            name: "app", workload: "app", uptime: up, isRestarting: up == nil,
            death: died == 0 ? nil : .init(id: "\(died)", how: "exit 137", lived: lived, count: died))
    }

    @Test func `a calm lab is not watched`() async throws {
        #expect(try await watch { [Self.app(up: 1 + $0)] }.seconds == 0)
        #expect(
            try await watch { [Self.app(up: 20 + $0, died: 3, after: 1)] }.seconds == 0,
            "it has long outlived that")
    }

    @Test func `an app that dies every 25 seconds is caught, however good the moment`() async throws {
        for age in [0.0, 12, 24] {
            let found = try await watch {
                [
                    Self.app(
                        up: (age + $0).truncatingRemainder(dividingBy: 25), died: 1 + Int((age + $0) / 25),
                        after: 25)
                ]
            }
            #expect(found.dying == ["app"] && found.seconds <= 31 - age)
        }
    }

    @Test
    func `a service that died once is watched until it has outlived that run, and for a minute at most`()
        async throws
    {
        let short = try await watch { [Self.app(up: 1 + $0, died: 1, after: 3)] }
        #expect(short.dying.isEmpty && (10...11).contains(short.seconds))
        let long = try await watch { [Self.app(up: $0, died: 1, after: 500)] }
        #expect(long.dying.isEmpty && (55...60).contains(long.seconds))
    }

    @Test func `a service that is replaced is forgotten, and one that stays down is named`() async throws {
        #expect(try await watch { $0 < 4 ? [Self.app(up: nil, died: 1)] : [] }.seconds == 5)
        #expect(try await watch { _ in [Self.app(up: nil, died: 1)] }.down == ["app"])
    }

    @Test func `what a change has restarted must run for 30 seconds`() async throws {
        let calm = try await watch(allAreNew: true) { [Self.app(up: 4 + $0)] }
        #expect(calm.dying.isEmpty && (26...27).contains(calm.seconds))
        let dying = try await watch(allAreNew: true) {
            [$0 < 25 ? Self.app(up: $0) : Self.app(up: 1, died: 1, after: 25)]
        }
        #expect(dying.dying == ["app"])
    }

    @Test func `a new service that is still starting is watched, and a slow start is no death`() async throws
    {
        var app = Self.app(up: nil)
        app.status = ServiceStatus(label: "box: unit app.service", state: .starting)
        let starting = app
        let dying = try await watch(allAreNew: true) { [$0 < 8 ? starting : Self.app(up: nil, died: 1)] }
        #expect(dying.dying == ["app"])
        let slow = try await watch(allAreNew: true) { _ in [starting] }
        #expect(slow.dying.isEmpty && slow.down.isEmpty)
    }
}
