import Machines
import TestSupport
import Testing

@Suite(.slow) struct SlowShutdownTests {
    @Test func aMachineThatNeverShutsDownLosesItsPowerAndKeepsItsFiles() async throws {
        try await TinyLab.with { _, one, _ in
            try await one.shell(
                """
                echo provisioned >/srv/last
                systemd-run --unit=volume --property=TimeoutStopSec=infinity --property='ExecStop=/bin/sleep infinity' sleep infinity
                """)
            let started = ContinuousClock.now
            try await one.switchOff(within: .seconds(3))
            #expect(.now - started >= .seconds(3))
            #expect(await !one.isOn)
            try await one.powerOn(deadline: .seconds(120))
            #expect(try await one.shell("cat /srv/last") == "provisioned")
        }
    }
}
