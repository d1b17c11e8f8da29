import Evidence
import Foundation
import Runbooks
import Testing

@testable import DrillEngine
@testable import DrillLab

struct MutationTests {
    private func verdict(_ result: Verdict.Result, _ reason: String = "", of name: String = "one") -> Verdict
    {
        var verdict = Verdict(drill: "VaultSeal", case: name)
        (verdict.result, verdict.reason) = (result, reason)
        return verdict
    }

    private func step(_ script: String) throws -> Step {
        try Runbook(text: "# R\n\n## S\n\nDo it.\n\n```sh\n\(script)\n```\n", name: "R").section(titled: "S")
            .steps[0]
    }

    @Test func oneFailingCaseMakesAStepNeeded() throws {
        let result = MutationReport.StepResult(
            try step("kubectl get pods"),
            without: [verdict(.unproven), verdict(.failed, "sealed", of: "two")])
        #expect(result.finding == .needed && result.case == "two" && result.reason == "sealed")
    }

    @Test func anUnprovenCaseShowsNothingAboutAStep() throws {
        let result = MutationReport.StepResult(
            try step("reboot"), without: [verdict(.passed), verdict(.unproven)])
        #expect(result.finding == .unproven)
    }

    @Test(arguments: [
        ("kubectl -n tools get pods | grep -v Running  # all well?", true),
        ("kubectl -n tools exec vault-0 -- vault status 2>&1", true),
        ("ssh db 'sudo ls -l /backups'", true),
        ("until curl -fsS https://shop/healthz >/dev/null; do sleep 1; done", true),
        ("curl -sX POST https://shop/reset", false),
        ("kubectl get pods -o name | xargs kubectl delete", false),
        ("kubectl exec vault-0 -- vault operator unseal", false),
        ("echo fixed >/etc/motd", false),
        ("ssh db 'ls; sudo reboot'", false),
        ("name=$(rm -v file)", false),
        ("ssh db 'echo fixed >/etc/motd'", false),
        ("for n in 1 2; do ssh \"db$n\" sudo journalctl -u db; done", true),
        ("kubectl delete pvc logs", false),
        ("kubectl -n logs rollout restart deployment/app", false),
        ("curl -o /etc/x https://shop/x", false),
        ("curl -so /dev/null https://shop/x", true),
        ("journalctl --vacuum-size=1M", false),
    ])
    func aStepThatNoCaseNeedsEitherLooksOrIsNeedless(script: String, onlyLooks: Bool) throws {
        let result = MutationReport.StepResult(try step(script), without: [verdict(.passed)])
        #expect(result.finding == (onlyLooks ? .onlyLooks : .notNeeded))
    }

    @Test(arguments: ["nothing", "case", "budget", "plays", "runbook's files", "harness"])
    func anEarlierVerdictIsReusedOnlyIfNothingHasChanged(changed: String) throws {
        let store = EvidenceStore(
            root: FileManager.default.temporaryDirectory.appending(path: UUID().uuidString))
        defer { try? FileManager.default.removeItem(at: store.root) }
        var (record, begun) = (RunRecord(), verdict(.failed))
        begun.mutation = Mutation.emptySection.name
        try store.openRun(record, signedBy: nil).beginCase(begun, redactor: .none).finish(begun)
        switch changed {
        case "case": begun.drillSHA256 = "other"
        case "budget": begun.mapRowSHA256 = "other"
        case "plays": record.digests.plays = "other"
        case "runbook's files": record.digests.runbookFiles = "other"
        case "harness": record.digests.harness = "other"
        default: break
        }
        let earlier = EarlierMutations(in: store, madeWith: record.digests)
        #expect(
            earlier.verdict(of: Mutation.emptySection, like: begun)?.result
                == (changed == "nothing" ? .failed : nil))
    }

    @Test func anEmptySectionDoesNotFailForReportingNoLoss() {
        struct Nothing: FaultInjector {
            let kind = "nothing", target = "one", vantage = "two"
            func inject() {}
            func confirm() -> String { "seen" }
        }
        var scenario = Scenario(fault: Nothing()) { [:] }
        scenario.mustReport = "LOST"
        #expect(Mutation.emptySection.applied(to: scenario).mustReport == nil)
        #expect(Mutation.none.applied(to: scenario).mustReport == "LOST")
    }

    @Test func aControlMustComeOutForTheRightReason() {
        func isExpected(_ mutation: Mutation, _ verdict: Verdict, heals: Bool = false) -> Bool {
            let one = DrillCase(drill: "VaultSeal", name: "one", healsItself: heals)
            return MutationReport.Control(mutation, of: one, verdict).asExpected
        }
        #expect(isExpected(.emptySection, verdict(.failed)))
        #expect(!isExpected(.emptySection, verdict(.passed)))
        #expect(isExpected(.emptySection, verdict(.passed), heals: true))
        for cause in [Verdict.Cause.notConfirmed, .start] {
            var unproven = verdict(.unproven, "the fault was not confirmed: timed out")
            unproven.cause = cause
            #expect(isExpected(.faultOff, unproven) == (cause == .notConfirmed))
        }
    }
}
