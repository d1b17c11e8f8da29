import Boundary
import DrillManifest
import Evidence
import Foundation
import Judges
import Ledger
import Operator
import Questions
import Runbooks
import Surveys

@testable import DrillEngine
@testable import DrillLab
@testable import Machines
@testable import Provisioning

/// A lab without machines, whose state is the files of one folder; the operator's shell and the ledger's client are real.
///
/// It is healthy while there is no file `broken`. Each `*.service` is a unit that runs, and `rows` is its store. A boot runs
/// `boot.sh`. The file `done` lists its backups and boots.
struct FakeLab: RunningLab {
    /// How long a look at its files takes while it is broken.
    static let lookSeconds = 0.3

    let sandbox: Sandbox
    let hasStore: Bool
    /// How long a case waits for a write.
    let writing: Duration

    /// Runs a case whose section is one block, and checks that its evidence verifies and its recording gives its verdict.
    ///
    /// - Parameter assumesIdleHost: Whether the judge gets the recording without the delays that other tests have caused.
    static func drill(
        _ block: String, hasStore: Bool = true, keepsLab: Bool = false, assumesIdleHost: Bool = false,
        settling: Duration = .milliseconds(100), writing: Duration = .seconds(60),
        quiet: ImaginedLab = ImaginedLab { _ in Churn() },
        adjust: (inout Scenario, FakeLab) -> Void = { _, _ in },
        body: @Sendable (CaseRun, Scenario) async throws -> Void = { try await $0.play($1) }
    ) async throws -> (verdict: Verdict, done: String) {
        let folder = FileManager.default.temporaryDirectory.appending(
            path: "fake-\(UUID().uuidString.prefix(8))")
        try HostFiles.makePrivateFolder("\(folder.path)/empty")
        defer { try? FileManager.default.removeItem(at: folder) }
        return try await open(in: folder.path).closing { sandbox in
            let lab = FakeLab(sandbox: sandbox, hasStore: hasStore, writing: writing)
            try await lab.shell("touch cron.service rows done boot.sh")
            var scenario = try lab.scenario(of: DrillCase(drill: "Broken", name: "one"))
            adjust(&scenario, lab)
            let store = EvidenceStore(root: folder.appending(path: "evidence"))
            var draft = VerdictDraft(try store.openRun(RunRecord())) { _ in [:] }
            (draft.baseline, draft.keepsLab) = (Baseline(), keepsLab)
            draft.quietRuns = { _ in
                QuietRuns(lab: quiet, cache: Cache(root: folder.path), shared: .init(), mayReboot: true)
            }
            var plan = try plan(block, settling: settling)
            plan.recordings = folder.path
            let (verdict, evidence) = try await CaseRun.run(plan, on: lab, draft: draft) { [scenario] in
                try await body($0, scenario)
            }
            let recording = try Data(contentsOf: folder.appending(path: "Broken, one.json"))
            var record = try JSONDecoder().decode(CaseRecord.self, from: recording)
            var replayed = Ruling.verdict(on: record)
            replayed.finished = verdict.finished
            if let full = replayed.explanation { replayed.explain(full.brief) }
            guard replayed == verdict else {
                throw NotYet("the recording gives \(replayed), and not \(verdict)")
            }
            if let recovery = verdict.recoverySeconds, let waited = verdict.waitedSeconds {
                let events = try Journal.read(evidence.folder.appending(path: CaseFiles.journal)).events
                let passed =
                    (events.last { $0.entry.kind == .whole }?.at ?? 0) - (events.moment(.inject) ?? 0)
                guard abs(recovery + waited - passed) < 0.01 else {
                    throw NotYet("the wait is in the recovery time")
                }
            }
            if let problem = try EvidenceTrail(verifying: store.root).problems.first {
                throw NotYet("\(problem)")
            }
            let done = try await lab.shell("paste -sd ' ' done | tr -d '\\n'")
            guard assumesIdleHost, !record.host.delays.isEmpty else { return (verdict, done) }
            record.host.delays = []
            return (Ruling.verdict(on: record), done)
        }
    }

    private static func plan(_ block: String, settling: Duration) throws -> DrillPlan {
        let map = """
            | profile | section | drill | cases | change classes | recovery budget | loss budget | section sha256 \
            | last verdict | date | recovery |
            |---|---|---|---|---|---|---|---|---|---|---|
            | fake | Fix | Broken | one | recovery | 10 min | 1 h | - | - | - | - |

            """
        let runbook = try Runbook(
            text: "## Fix\n\n1. [AGENT] Fix it.\n\n   ```sh\n   \(block)\n   ```\n", name: "R.md")
        var plan = DrillPlan(
            drill: "Broken", caseName: "one", section: try runbook.section(titled: "Fix"),
            row: try RecoveryMap(text: map, name: "M").rows[0], human: .empty,
            stepDeadline: .seconds(60))
        plan.settling = settling
        return plan
    }

    private static func open(in folder: String) async throws -> Sandbox {
        var plan = LabPlan(
            profile: "fake", folder: "\(folder)/empty", machines: [], diskMB: 1)
        plan.production = ["192.0.2.1/32"]
        let claim = try await Claim.take(
            runs: .open(environment: ["DRILL_RUNS": "\(folder)/runs"]), plan: plan, purpose: "a test",
            project: folder,
            demand: Demand(memoryMB: 1, cores: 0),
            progress: BringUp(timings: Timings(folder: folder)) { _ in })
        let request = SiteRequest(
            plan: plan, purpose: "a test", runtime: NoMachines(), source: .image, tools: plan.folder,
            programs: LedgerProgram.built)
        return Sandbox(
            claim: claim, site: try await Site.open(request, claim: claim), request: request, machines: [])
    }

    @discardableResult
    func shell(_ script: String) async throws -> String {
        let said = try await HostCommand.run(
            ["sh", "-ec", "cd \"$0\"; \(script)", sandbox.shared], deadline: .seconds(60))
        guard said.succeeded else { throw NotYet(said.lastWords) }
        return said.text
    }

    func has(_ file: String) -> Bool { FileManager.default.fileExists(atPath: "\(sandbox.shared)/\(file)") }

    var stores: Stores {
        let rows = StoreClientPlan(
            name: "rows",
            client: .commands(
                write: #"printf '%s\t%s\n' "$1" "$(cat)" >>rows"#, readAll: "cat rows", folder: "/sandbox"),
            interval: 100, timeout: 30_000, readTimeout: 30_000)
        return Stores(clients: hasStore ? [rows] : [], authority: "/dev/null", timeout: writing)
    }

    func scenario(of one: DrillCase) throws -> Scenario {
        var scenario = Scenario(fault: FileFault(lab: self)) { try await becomesHealthy(within: .zero) }
        scenario.backup = .init(stores: ["rows"], productionInterval: nil) {
            try await shell("cat rows >copy; echo backup >>done")
        }
        return scenario
    }

    func becomesHealthy(within timeout: Duration) async throws -> [String: String] {
        guard !has("broken") else { throw Unhealthy([("app", "app: broken")]) }
        return ["app": "well"]
    }

    func survey(withData: Bool, after earlier: LabSurvey?) throws -> LabSurvey {
        let units = try FileManager.default.contentsOfDirectory(atPath: sandbox.shared).filter {
            $0.hasSuffix(".service")
        }
        return LabSurvey(items: units.map { .init(.unit, $0, in: "box", states: ["runs"]) })
    }

    func places(of secrets: [String: String]) -> SecretPlaces { SecretPlaces([:]) }

    func traces(after first: LabSurvey) async -> LabSurvey {
        if has("broken") { try? await Task.sleep(for: .seconds(Self.lookSeconds)) }
        return LabSurvey()
    }

    func restart() async throws -> [String] {
        try await shell("echo boot >>done; . ./boot.sh")
        _ = try await becomesHealthy(within: .zero)
        return ["box"]
    }

    var probes: [(name: String, check: @Sendable () async throws -> Void)] { [] }
    var manualSteps: ManualSteps { ManualSteps(in: sandbox) { _ in } }
    func operatorRoot(isDrilled: Bool) -> OperatorRoot { OperatorRoot(home: sandbox.shared) }
    func services(since seconds: Double, onlyDeaths: Bool) -> [Service] { [] }
    func choose(_ questions: Questionnaire, by survey: LabSurvey) throws -> (
        questions: Questionnaire, answers: Answers
    ) {
        throw NotYet("a fake lab has no clients")
    }
    func answers(to questions: Questionnaire, since ages: QuestionRequest.Ages?) throws -> Answers {
        throw NotYet("a fake lab has no clients")
    }
    func brokenServices(since seconds: Double) -> [BrokenService] { [] }
    func lack(shownBy step: StepRecord) -> Explanation? { nil }
    func probeWithoutMachine() -> (probe: String, machine: String)? { nil }
    func pendingPods(since seconds: Double) -> [String] { [] }
    func likelyCauses(of failure: String, since seconds: Double) -> [String] { [] }
    func remadeFiles(in trial: RemakeTrial) -> Set<String> { [] }
    func perform(_ restart: PlainRestart) throws { throw NotYet("a fake lab restarts no service") }
    func memoryPeaks() -> [String: Double] { [:] }
    func isStillHealthy() async -> Bool { (try? await becomesHealthy(within: .zero)) != nil }
    func status() -> String { "" }
    func baseline() -> Baseline { Baseline() }
    func change(since baseline: Baseline) -> String? { nil }
    func lastLogs() -> [JournalEntry.Logged] { [] }
}

/// A fault that is a file in a ``FakeLab``.
struct FileFault: FaultInjector {
    let lab: FakeLab
    var kind = "broken"
    var canTell = true
    var bystanders: Set<String> = []
    /// A script that runs before the fault is confirmed.
    var delay = ":"
    /// A script that runs when it is first asked whether the fault is gone, which it then is not.
    var lateEnd: String?
    let target = "box"
    let vantage = "the folder"

    func inject() async throws { try await lab.shell("touch \(kind)") }
    func confirm() async throws -> String { try await lab.shell("ls \(kind); \(delay)") }

    func isGone() async throws -> Bool? {
        guard let lateEnd, lab.has(kind) else { return canTell ? !lab.has(kind) : nil }
        try await lab.shell(lateEnd)
        return false
    }
}

private struct NoMachines: Runtime, Provider {
    let name = "fake"
    let capabilities: Set<Capability> = []
    let limits: [String] = []
    let image: [CacheEntry] = []
    let acceleration: AcceleratorChoice? = nil
    var provider: any Provider { self }
    private var none: NotYet { NotYet("a fake lab has no machines") }

    func memoryMB(of plan: LabPlan) -> Int { 1 }
    func busyCores(of plan: LabPlan) -> Double { 0 }
    func hostChecks() -> [HostFinding] { [] }
    func prepare(_ layout: inout NamespaceLayout, for plan: LabPlan, from source: BootSource) {}
    func checkpoint(for builder: CheckpointBuilder) throws -> Checkpoint { throw none }
    func bootBlank(for builder: CheckpointBuilder, purpose: String) throws -> Sandbox { throw none }
    func start(_ spec: MachineSpec, at site: Site, from source: BootSource) throws -> any Machine {
        throw none
    }
    func freeze(
        _ machines: [any Machine], as strength: CheckpointStrength, into folder: String, at site: Site
    ) throws { throw none }
}
