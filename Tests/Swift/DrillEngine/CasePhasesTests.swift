import DrillLab
import DrillManifest
import Evidence
import Foundation
import Judges
import Surveys
import Synchronization
import Testing

@testable import DrillEngine
@testable import Provisioning

/// Each phase of a case can fail it, against a ``FakeLab``.
struct CasePhasesTests {
    private let restore = "rm broken; cp copy next; mv next rows"

    @Test func `a right section is followed by a survey, a backup and a boot`() async throws {
        let (verdict, done) = try await FakeLab.drill("rm broken")
        #expect(verdict.result == .passed, "\(verdict.reason)")
        #expect(done == "backup backup boot" && verdict.survey?.scope == "1 unit")
    }

    @Test(arguments: [
        ("false", "R.md:6: exit status 1", Verdict.Cause.section),
        ("true", "not healthy after the section was followed: app: broken", .health),
        ("rm broken; sed -i 1d rows", "before the fault): it is older than the backup", .ledger),
        ("rm broken cron.service", "box: unit cron.service no longer runs", .survey),
        ("rm broken copy; mkdir copy", "the backup no longer works", .backup),
        (
            "rm broken; echo touch broken >boot.sh", "the recovery does not survive a boot: app: broken",
            .restart
        ),
        (
            "rm broken; echo rm cron.service >boot.sh", "does not survive a boot: box: unit cron.service",
            .restart
        ),
        ("rm broken; echo cp /dev/null rows >boot.sh", "does not survive a boot: rows: ", .restart),
    ])
    func `a wrong section fails`(block: String, words: String, cause: Verdict.Cause) async throws {
        let (verdict, _) = try await FakeLab.drill(block, assumesIdleHost: true)
        #expect(verdict.result == .failed && verdict.cause == cause)
        #expect(verdict.reason.contains(words) && verdict.recoverySeconds == nil)
    }

    @Test func `a fault without effect proves nothing`() async throws {
        let (verdict, _) = try await FakeLab.drill("true") { scenario, _ in
            scenario.fault = scenario.fault.switchedOff
        }
        #expect(verdict.result == .unproven && verdict.cause == .notConfirmed)
    }

    @Test func `what is declared or switched off is in the verdict`() async throws {
        let (verdict, done) = try await FakeLab.drill("rm broken cron.service") { scenario, _ in
            scenario.rules.mayDiffer = ["box: unit cron.*"]
            scenario.rules.skipRestart = "It takes an hour."
        }
        // After a declared change of a setting, the clients must be asked, and a fake lab has none.
        #expect(verdict.result == .unproven && done == "backup backup")
        #expect(verdict.survey?.differences == [])
        #expect(verdict.survey?.declared == ["box: unit cron.service no longer runs"])
        #expect(
            verdict.notes?.contains("The machines were not restarted after the recovery: It takes an hour.")
                == true)
    }

    @Test func `a difference proves nothing if it might come by itself`() async throws {
        let (verdict, _) = try await FakeLab.drill(
            "rm broken cron.service", quiet: ImaginedLab { _ in throw NotYet("no boot") })
        #expect(verdict.result == .unproven && verdict.reason.hasSuffix("no boot"))
    }

    @Test func `what differs in a later quiet run too is listed and not compared`() async throws {
        let running = LabSurvey(items: [.init(.unit, "cron.service", in: "box", states: ["runs"])])
        let quiet = ImaginedLab { Churn(from: running, to: $0.takesBackup ? LabSurvey() : running) }
        let (verdict, done) = try await FakeLab.drill("rm broken cron.service", quiet: quiet)
        #expect(verdict.result == .passed && verdict.cause == nil && done == "backup backup boot")
        #expect(
            verdict.survey?.changesByItself == ["box: unit cron.service"]
                && verdict.survey?.quietRuns?.count == 2)
    }

    @Test(arguments: [
        ("false", false, true), ("rm broken; sed -i 1d rows", false, true),
        ("rm broken cron.service", true, true),
        ("rm broken cron.service", false, false),
    ])
    func `a phase throws the released ending, unless a quiet run is still to come`(
        block: String, keepsLab: Bool, isThrown: Bool
    ) async throws {
        let thrown = Mutex<String?>(nil)
        let (verdict, done) = try await FakeLab.drill(
            block, keepsLab: keepsLab,
            body: { drill, scenario in
                do { try await drill.play(scenario) } catch DrillEnding.failed(let reason) {
                    thrown.withLock { $0 = reason }
                    throw DrillEnding.failed(reason)
                }
            })
        #expect(verdict.result != .passed && done == (isThrown ? "backup" : "backup backup boot"))
        #expect(thrown.withLock(\.self).map(verdict.reason.hasSuffix) == (isThrown ? true : nil))
    }

    @Test func `a drill that swallows a lost write still fails`() async throws {
        let (verdict, _) = try await FakeLab.drill(
            "rm broken; sed -i 1d rows", body: { try? await $0.play($1) })
        #expect(verdict.result == .failed && verdict.cause == .ledger)
    }

    @Test func `the drill's own wait is no recovery time and no outage`() async throws {
        let (verdict, _) = try await FakeLab.drill("rm broken")
        let (waited, recovery) = (try #require(verdict.waitedSeconds), try #require(verdict.recoverySeconds))
        #expect(waited >= FakeLab.lookSeconds && recovery > 0)
        var waiting = verdict
        waiting.waitedSeconds = 4
        #expect([0.5, 3, 9].map { waiting.withoutWait($0, confirmedAfter: 1) } == [0.5, 1, 5])
    }

    @Test func `a restore always discards a write, which the case must allow`() async throws {
        let (refused, _) = try await FakeLab.drill(restore)
        #expect(refused.result == .failed && refused.reason.contains("has no `discards: [rows]`"))
        let (allowed, _) = try await FakeLab.drill(restore) { scenario, _ in
            scenario.rules.discards = ["rows"]
        }
        #expect(allowed.result == .passed && allowed.ledger.conceded > 1, "\(allowed.reason)")
    }

    @Test func `a fault in Swift says whether it is gone, or the verdict says that it cannot`() async throws {
        let (asked, _) = try await FakeLab.drill("true") { $0.fault = FileFault(lab: $1, kind: "unseen") }
        #expect(asked.result != .passed && asked.reason.contains("until the fault is gone"))
        let (unasked, _) = try await FakeLab.drill("true") {
            $0.fault = FileFault(lab: $1, kind: "unseen", canTell: false)
        }
        #expect(unasked.notes?.count { $0.hasPrefix("It was not checked whether the fault is gone") } == 1)
    }

    @Test func `a recovery lasts until the fault is gone`() async throws {
        let (verdict, _) = try await FakeLab.drill("true", settling: .seconds(60)) {
            $0.fault = FileFault(lab: $1, kind: "unseen", lateEnd: "sleep 3; rm unseen")
        }
        #expect(try #require(verdict.recoverySeconds) >= 3)
    }

    @Test func `a store that must keep working needs a write after the fault is confirmed`() async throws {
        let (verdict, _) = try await FakeLab.drill("rm broken", assumesIdleHost: true, writing: .seconds(20))
        {
            let stopsLate = "sleep 1; mv rows old; mkdir rows; sleep 1"
            $0.fault = FileFault(lab: $1, bystanders: ["rows"], delay: stopsLate)
        }
        #expect(
            verdict.result == .failed && verdict.reason.contains("should survive this fault accept no writes")
        )
    }

    @Test func `a lab without a store passes, and says that no loss was measured`() async throws {
        let (verdict, _) = try await FakeLab.drill("rm broken", hasStore: false) { scenario, _ in
            scenario.backup = nil
        }
        #expect(verdict.reason == "the section brought the lab back")
        #expect(verdict.notes == [Verdict.missingStore])
    }

    @Test func `a pause counts although the sandbox is busy after it, and its own load is no pause`() {
        func share(queued: Double, isOwnLoad: Bool) -> Double? {
            HostWatch.delay(in: 0...11, queued: queued, share: 0.1) { isOwnLoad }?.share
        }
        #expect(share(queued: 0.1, isOwnLoad: true) == 0)
        #expect(share(queued: 10, isOwnLoad: true) == nil)
        #expect(share(queued: 10, isOwnLoad: false) == 0.1)
    }
}
