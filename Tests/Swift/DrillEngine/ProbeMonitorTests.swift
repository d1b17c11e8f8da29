import Evidence
import Synchronization
import Testing

@testable import DrillEngine
@testable import Provisioning

struct ProbeMonitorTests {
    private final class Asked: Sendable {
        let count = Atomic(0)
    }

    @Test(.timeLimit(.minutes(5)))
    func `a probe that has held is asked again as soon as the fault is confirmed`() async {
        let (asked, (ended, end)) = (Asked(), AsyncStream<Void>.makeStream())
        // By this clock, a check takes an hour, and so does the pause after it.
        let monitor = ProbeMonitor(
            probes: [("site", { if asked.count.add(1, ordering: .relaxed).newValue == 2 { end.finish() } })],
            now: { 3600 * Double(asked.count.load(ordering: .relaxed)) }, pauses: 0.01...3600,
            isFaultConfirmed: { asked.count.load(ordering: .relaxed) > 0 })
        let task = Task { await monitor.failures() }
        for await _ in ended {}
        task.cancel()
        let count = asked.count.load(ordering: .relaxed)
        #expect(count == 2)
    }

    @Test func `a failure lasts until the probe holds again, or is asked no more`() async {
        // The clock is the number of checks so far; the last one ends the monitor.
        let (asked, holds) = (Asked(), [false, false, true, true, false])
        let (ended, end) = AsyncStream<Void>.makeStream()
        let check: @Sendable () async throws -> Void = {
            let number = asked.count.add(1, ordering: .relaxed).oldValue
            if number == holds.count {
                end.finish()
                try await Task.sleep(for: .seconds(600))
            }
            guard holds[number] else { throw NotYet("down \(number)") }
        }
        let monitor = ProbeMonitor(
            probes: [("site", check)], now: { Double(asked.count.load(ordering: .relaxed)) }, pauses: 0...0)
        let task = Task { await monitor.failures() }
        for await _ in ended {}
        task.cancel()
        #expect(
            await task.value == [
                ProbeFailure(probe: "site", from: 0, to: 2, seen: "down 0".asQuote),
                ProbeFailure(probe: "site", from: 4, to: 6, seen: "down 4".asQuote),
            ])
    }
}
