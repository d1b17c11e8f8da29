import Basics
import Evidence
import Foundation
import Runbooks
import Testing

@testable import Gate

/// `Apply` and the fidelity gates, where the policy asks for them.
struct ChecksTests {
    private static let play = "Fixtures/cluster/plays/vault.yml"
    private static let files: [Material: String] = [.plays: "head"]

    private static func configuration(_ checks: String) throws -> GateConfiguration {
        try Facts.readConfiguration(changing: "policy.yml") { "checks: \(checks)\n\($0)" }
    }

    private static func passed(
        _ name: String, as changeCase: ChangeCase = .plain, _ change: (inout ProvenVerdict) -> Void = { _ in }
    )
        -> ProvenVerdict
    {
        var verdict = ProvenVerdict(run: "r2", profile: "cluster", drill: name, case: "any")
        verdict.changeCase = changeCase
        (verdict.kind, verdict.appliedTo) = name == "Apply" ? (.apply, "base") : (.gate, nil)
        (verdict.result, verdict.dirty, verdict.materials, verdict.isolationProblem) = (
            .passed, false, files, nil
        )
        (verdict.substitutions, verdict.finished) = (Facts.substitutions, Facts.now)
        change(&verdict)
        return verdict
    }

    /// The decision on an added line, with all drills passed.
    private func decide(
        _ path: String, by configuration: GateConfiguration, checks: [ProvenVerdict],
        asked: Set<ChangeClass> = [], isApproved: Bool = false
    ) throws -> Decision {
        let drills = try Facts(configuration: configuration).verdicts("after", touching: [path], sections: "")
        var gate = PromotionGate(
            configuration: configuration, verdicts: drills + checks, requiresSignature: false, asked: asked,
            now: Facts.now
        ) { Facts.materials($0, touching: [path], sections: "") }
        gate.isOutcomeApproved = isApproved
        gate.profiles = ["cluster": ProfileDigests(head: Self.files, base: "base")]
        return try gate.decide(
            ChangeDiff(
                diff:
                    "diff --git a/\(path) b/\(path)\nindex 1111111..2222222 100644\n--- a/\(path)\n+++ b/\(path)\n"
                    + "@@ -0,0 +1 @@\n+# more\n"))
    }

    @Test func `are wanted beside the drills, and the refusal says how to get them`() throws {
        let configuration = try Self.configuration("{cluster: {vault: [Apply, Canary], postgres: [Plan]}}")
        let refused = try decide(Self.play, by: configuration, checks: [])
        #expect(refused.drills.filter { !$0.missing.isEmpty }.map(\.drill) == ["Apply", "Canary"])
        #expect(
            Refusal.of(refused, under: configuration, for: .init(base: "c0ffee"))?.steps == [
                "commit everything, then: drillctl apply --base c0ffee --profile cluster",
                "commit everything, then: make drill FILTER='Canary' PROFILE=cluster",
                "drillctl gate --run",
            ])
        let accepted = try decide(
            Self.play, by: configuration, checks: [Self.passed("Apply"), Self.passed("Canary")])
        #expect(accepted.isAccepted, "\(accepted.allReasons)")
    }

    @Test(arguments: ["another base", "these changed", "dirty tree", "failed", "never run"])
    func `an applied change counts only as it is, on this base`(words: String) throws {
        let verdict = Self.passed("Apply") {
            switch words {
            case "another base": $0.appliedTo = "older"
            case "these changed": $0.materials = [.plays: "other"]
            case "dirty tree": $0.dirty = true
            case "failed": $0.result = .failed
            default: $0.kind = nil
            }
        }
        let decision = try decide(
            Self.play, by: Self.configuration("{cluster: {vault: [Apply]}}"), checks: [verdict])
        #expect(
            decision.allReasons.count == 1 && decision.allReasons[0].contains(words), "\(decision.allReasons)"
        )
    }

    @Test(arguments: [
        (
            Verdict.Result.failed, String?("Add a backup."), "has failed: one; two",
            "correct the change, and commit that"
        ),
        (.unproven, "Add old data.", "is unproven: one; two", "Add old data."),
        (.unproven, String?.none, "is unproven: one; two", "drillctl gate --run"),
    ])
    func `a refusal begins with the cause of a run that did not pass, and ends with its remedy`(
        result: Verdict.Result, advice: String?, reason: String, next: String
    ) throws {
        let configuration = try Self.configuration("{cluster: {vault: [Apply, Canary]}}")
        let verdict = Self.passed("Apply") {
            $0.result = result
            $0.explanation = Explanation(["one", "two", "three"], next: advice)
        }
        let decision = try decide(Self.play, by: configuration, checks: [verdict])
        let text = DecisionText.text(of: decision, refusal: .of(decision, under: configuration, for: .init()))
        #expect(text.hasPrefix("refused: the change \(reason)\n") && text.hasSuffix("\nnext: \(next)\n"))
        #expect(text.contains("Canary") == (result == .unproven))
    }

    @Test(arguments: [("false", 0), ("true", 0), ("[drills]", 0), ("[Apply]", 2)])
    func `the variants of a change are wanted only by name`(policy: String, missing: Int) throws {
        let configuration = try Self.configuration("{cluster: {vault: [Apply]}}\nbadNightMustPass: \(policy)")
        func lacking(with variants: [Verdict.ChangeVariant]) throws -> Int? {
            let checks =
                [Self.passed("Apply")] + variants.map { Self.passed("Apply", as: ChangeCase(variant: $0)) }
            return try decide(Self.play, by: configuration, checks: checks).drills.first {
                $0.drill == "Apply"
            }?.missing.count
        }
        #expect(try lacking(with: []) == missing)
        #expect(try lacking(with: Verdict.ChangeVariant.allCases) == 0)
    }

    @Test(arguments: [("[Apply]", false), ("[drills]", true)])
    func `the checks of one app are too few for a bad night, and the advice gets all`(
        policy: String, isEnough: Bool
    )
        throws
    {
        let configuration = try Self.configuration("{cluster: {vault: [Apply]}}\nbadNightMustPass: \(policy)")
        let fast = Self.passed("Apply") {
            $0.change = .init()
            $0.change?.onlyApps = ["shop"]
        }
        let variants = Verdict.ChangeVariant.allCases.map {
            Self.passed("Apply", as: ChangeCase(variant: $0))
        }
        let decision = try decide(Self.play, by: configuration, checks: [fast] + variants)
        let advice = RunCommands.all(for: decision, under: configuration, base: "c0ffee")
        #expect(decision.drills.first { $0.drill == "Apply" }?.missing.isEmpty == isEnough)
        #expect(
            advice.contains { $0.hasSuffix("apply --base c0ffee --profile cluster --bad-night") } == !isEnough
        )
    }

    @Test(arguments: [(true, false), (false, false), (true, true)])
    func `a change that leaves each image as it was needs no other run`(changesNothing: Bool, isAsked: Bool)
        throws
    {
        let configuration = try Self.configuration(
            "{cluster: {vault: [Apply, Canary]}}\nbadNightMustPass: [Apply]")
        let verdict = Self.passed("Apply") {
            $0.change = .init()
            $0.change?.changesNothing = changesNothing
        }
        let decision = try decide(
            Self.play, by: configuration, checks: [verdict], asked: isAsked ? [.vault] : [])
        #expect(
            (decision.drills.map(\.drill) == ["Apply"] && decision.isAccepted) == (changesNothing && !isAsked)
        )
    }

    @Test(arguments: [true, false])
    func `only an image from an archive needs an approval`(isFromArchive: Bool) throws {
        let verdict = Self.passed("Apply") {
            $0.change = .init()
            $0.change?.images = [
                .init(name: "shop", before: "sha256:1", after: "sha256:2", isFromArchive: isFromArchive)
            ]
        }
        #expect(try decide(verdict).isAccepted == !isFromArchive)
    }

    private static let onRealData = ChangeCase(afterDrill: "RealBackup")

    private func decide(_ checks: ProvenVerdict..., policy: String = "") throws -> Decision {
        try decide(
            Self.play, by: Self.configuration("{cluster: {vault: [Apply]}}\n\(policy)"), checks: checks)
    }

    @Test(arguments: ["head", "without the comment"])
    func `a failure on restored data holds until these files pass after the same drill`(files: String) throws
    {
        let plain = Self.passed("Apply")
        let corrected = Self.passed("Apply", as: Self.onRealData)
        var failed = corrected
        failed.result = .failed
        failed.materials = [.plays: files]
        let otherDrill = Self.passed("Apply", as: ChangeCase(afterDrill: "Samples"))
        let otherFiles = Self.passed("Apply", as: Self.onRealData) { $0.materials = [.plays: "harmless"] }
        #expect(try !decide(failed, plain).isAccepted)
        #expect(try !decide(failed, plain, otherDrill).isAccepted)
        #expect(try !decide(failed, plain, otherFiles).isAccepted)
        #expect(try !decide(failed, corrected).isAccepted)
        let open = try decide(failed, plain, corrected).drills.flatMap(\.cases).flatMap(\.obstacles)
        #expect(open.map(\.remedy) == (files == "head" ? [.approval] : []))
        failed.appliedTo = "older"
        #expect(try decide(failed, plain).isAccepted)
    }

    @Test(arguments: [(Verdict.Result.failed, 0.0, false), (.failed, 400, true), (.unproven, 0, true)])
    func `a pass needs an approval after a recent failure, but not after a busy host`(
        result: Verdict.Result, daysAgo: Double, isAccepted: Bool
    ) throws {
        let earlier = Self.passed("Apply") {
            $0.result = result
            $0.finished = Facts.now.addingTimeInterval(-daysAgo * 86_400)
        }
        #expect(try decide(earlier, Self.passed("Apply")).isAccepted == isAccepted)
    }

    @Test func `a loss that is declared only on restored data waits for an approval`() throws {
        let declared = Self.passed("Apply", as: Self.onRealData) {
            $0.change = Verdict.ChangeReport()
            $0.change?.mayDiffer = ["db: table old"]
        }
        let decision = try decide(Self.passed("Apply"), declared)
        #expect(!decision.isAccepted)
        #expect(
            decision.drills.flatMap(\.toApprove) == [
                "`db: table old` may be lost or changed after RealBackup"
            ])
    }

    @Test func `real backups are required for a change that touches their data`() throws {
        let touching = Self.passed("Apply") {
            $0.change = Verdict.ChangeReport()
            $0.change?.realBackupDrills = ["RealBackup"]
        }
        let refused = try decide(touching)
        #expect(
            try RunCommands.all(for: refused, under: Self.configuration("{}"), base: "BASE").first
                == "commit everything, then: drillctl apply --base BASE --profile cluster --after RealBackup")
        #expect(try decide(touching, Self.passed("Apply", as: Self.onRealData)).isAccepted)
        #expect(try decide(Self.passed("Apply")).isAccepted)
        let policy = "realBackupsMustPass: false"
        let without = try decide(touching, policy: policy)
        #expect(without.isAccepted && without.notes.contains { $0.contains(policy) })
    }

    @Test func `a change without old data counts only if it has passed on a real backup`() throws {
        func untried(drills: [String]?) -> ProvenVerdict {
            Self.passed("Apply") {
                ($0.result, $0.cause) = (.unproven, .noOldData)
                $0.change = Verdict.ChangeReport()
                $0.change?.realBackupDrills = drills
            }
        }
        let onRealData = Self.passed("Apply", as: Self.onRealData)
        #expect(try decide(untried(drills: ["RealBackup"]), onRealData).isAccepted)
        #expect(try !decide(untried(drills: ["RealBackup"]), policy: "realBackupsMustPass: false").isAccepted)
        #expect(try !decide(untried(drills: nil), onRealData).isAccepted)
    }

    @Test(arguments: [Verdict.Loss.data, .writes])
    func `a change that has lost data passes with the same files only by a declaration`(loss: Verdict.Loss)
        throws
    {
        let lost = Self.passed("Apply") {
            $0.result = .failed
            $0.loss = loss
        }
        let declared = Self.passed("Apply") {
            $0.change = Verdict.ChangeReport()
            $0.change?.mayDiffer = ["db: table old"]
            $0.change?.effects = [.init(.declared, "db: table old", "dropped")]
        }
        func remedies(_ later: ProvenVerdict) throws -> [Obstacle.Remedy] {
            try decide(lost, later).drills.flatMap(\.cases).flatMap(\.obstacles).map(\.remedy)
        }
        #expect(try remedies(Self.passed("Apply")) == [loss == .data ? .drill : .correction])
        #expect(try remedies(declared) == [loss == .data ? .approval : .correction])
    }

    @Test(arguments: [true, false])
    func `a Parity counts only with the facts of production`(hasFacts: Bool) throws {
        let configuration = try Self.configuration("{cluster: {vault: [Parity]}}")
        let parity = Self.passed("Parity") { $0.hasProductionFacts = hasFacts }
        let obstacles = try decide(Self.play, by: configuration, checks: [parity]).drills.flatMap(\.cases)
            .flatMap(\.obstacles)
        #expect(obstacles.map(\.remedy) == (hasFacts ? [] : [.productionFacts]))
    }

    @Test func `only old evidence is known by its name`() {
        var verdict = Verdict(drill: "Apply", case: "the change after Old [taken back]")
        verdict.kind = .apply
        verdict.badNight = .init(of: "the change after Old", variant: "taken back")
        #expect(ChangeCase(of: verdict) == ChangeCase(afterDrill: "Old", variant: .takenBack))
        verdict.afterDrill = "New"
        verdict.badNight = nil
        #expect(ChangeCase(of: verdict) == ChangeCase(afterDrill: "New"))
    }

    @Test func `a file that was not applied waits for an approval although others were`() throws {
        let decision = try decide(
            Self.passed("Apply") {
                $0.change = Verdict.ChangeReport()
                $0.change?.notApplied = [
                    .init("clean-up.yml", because: "unread"), .init("README.md", because: nil),
                ]
            })
        #expect(!decision.isAccepted)
        #expect(decision.drills.flatMap(\.toApprove) == ["clean-up.yml could not be applied"])
    }

    @Test(arguments: [0, 1, 2])
    func `a job that only the running lab still has waits for an approval`(jobsOfNewLab: Int) throws {
        let facts = try Facts(configuration: Self.configuration("{}"))
        var drilled = try #require(facts.verdicts("after", touching: [Self.play], sections: "").first)
        drilled.scheduledJobs = ["db: crontab root": jobsOfNewLab]
        let decision = try decide(
            drilled,
            Self.passed("Apply") {
                $0.change = Verdict.ChangeReport()
                $0.scheduledJobs = ["db: crontab root": 1]
            })
        #expect(decision.isAccepted == (jobsOfNewLab > 0))
        #expect(decision.drills.flatMap(\.toApprove).count == (jobsOfNewLab > 0 ? 0 : 1))
    }

    @Test func `the warnings of a pass reach CI`() throws {
        let warning = "The backup no longer leaves its machine."
        let decision = try decide(Self.passed("Apply") { $0.warnings = [warning] })
        #expect(decision.isAccepted)
        #expect(DecisionText.text(of: decision, refusal: nil).contains("warning: \(warning)"))
        #expect(JUnit.text(of: DecisionJSON(decision, base: "", head: "", nextSteps: [])).contains(warning))
    }

    @Test func `a fidelity gate stands for a class without a drill`() throws {
        let configuration = try Self.configuration("{cluster: {dns: [Plan]}}")
        let refused = try decide("README.md", by: configuration, checks: [], asked: [.dns])
        #expect(refused.reasons.isEmpty && refused.drills.map(\.drill) == ["Plan"] && !refused.isAccepted)
        let without = try decide(
            "README.md", by: Self.configuration("{}"), checks: [Self.passed("Plan")], asked: [.dns])
        #expect(without.reasons.contains { $0.hasPrefix("class dns has no drill") })
    }

    @Test func `a class that nothing in the profile can represent is refused before any drill`() throws {
        let configuration = try Facts.readConfiguration(changing: "parity.yml") {
            $0.replacing(#"["node lost*","#, with: #"["*","#)
        }
        let decision = try decide("Fixtures/cluster/plays/volume.yml", by: configuration, checks: [])
        #expect(
            decision.reasons == ["class storage needs the real Longhorn, which profile cluster does not have"]
        )
    }

    @Test(arguments: [
        ("{cluster: {vault: [Canery]}}", "Canary"), ("{cluster: {valut: []}}", "vault"),
        ("{lob: {}}", "profile lob"),
    ])
    func `a misspelt name is refused, since it would ask for nothing`(checks: String, words: String) {
        let error = #expect(throws: GateError.self) { try Self.configuration(checks) }
        #expect(error?.description.contains(words) == true)
    }

    @Test func `the drills of what a change has touched are required too, and its effects are shown`() throws
    {
        let configuration = try Self.configuration("{cluster: {vault: [Apply]}}")
        let usual = try decide(Self.play, by: configuration, checks: [Self.passed("Apply")]).drills.map(
            \.drill)
        let other = try #require(configuration.map.rows.first { !usual.contains($0.drill) }).drill
        var change = Verdict.ChangeReport()
        change.restoringDrills = [other: ["db: database shop"]]
        change.effects = [.init(.added, "db: column users.email", "")]
        let decision = try decide(
            Self.play, by: configuration, checks: [Self.passed("Apply") { $0.change = change }])
        #expect(decision.drills.map(\.drill) == usual + [other])
        let text = DecisionText.text(of: decision, refusal: nil)
        #expect(
            text.contains("since the change touches db: database shop:")
                && text.contains("+ db: column users.email"))
    }

    @Test(arguments: ["Apply", "Plan"])
    func `a declared loss waits for an approval`(check: String) throws {
        var change = Verdict.ChangeReport()
        change.mayDiffer = ["db: table old"]
        change.effects = [.init(.declared, "db: table old", "dropped")]
        let decision = try decide(
            Self.play, by: Self.configuration("{cluster: {vault: [\(check)]}}"),
            checks: [Self.passed(check) { $0.change = change }])
        #expect(
            decision.drills.flatMap(\.missing).flatMap(\.obstacles).map(\.message) == [
                "a person has to approve this: `db: table old` may be lost or changed"
            ])
    }

    @Test(arguments: ["it is encrypted", nil])
    func `a change that cannot be applied waits for an approval if production gets it`(reason: String?) throws
    {
        let verdict = Self.passed("Apply") {
            $0.result = .unproven
            $0.cause = .notApplied
            $0.change = Verdict.ChangeReport()
            $0.change?.notApplied = [.init("plays/vault.yml", because: reason)]
        }
        let decision = try decide(
            Self.play, by: Self.configuration("{cluster: {vault: [Apply]}}"), checks: [verdict])
        #expect(
            decision.drills.flatMap(\.missing).flatMap(\.obstacles).map(\.remedy)
                == (reason == nil ? [] : [.approval]))
    }

    private static func unproven(leavingOut part: String, appliesNothing: Bool? = nil) -> ProvenVerdict {
        passed("Apply") {
            $0.result = .unproven
            $0.cause = .notApplied
            $0.warnings = ["A job runs less often."]
            $0.change = Verdict.ChangeReport()
            $0.change?.notApplied = [.init(part, because: "the lab leaves it out")]
            $0.change?.appliesNothing = appliesNothing
        }
    }

    @Test(arguments: ["site.yml", "NetworkPolicy shop/only-web"])
    func `a change that was applied in part is accepted with an approval of the rest`(part: String) throws {
        let configuration = try Self.configuration("{cluster: {vault: [Apply]}}")
        let checks = [Self.unproven(leavingOut: part)]
        let refused = try decide(Self.play, by: configuration, checks: checks)
        #expect(
            !refused.isAccepted && refused.drills.flatMap(\.toApprove) == ["\(part) could not be applied"])
        let approved = try decide(Self.play, by: configuration, checks: checks, isApproved: true)
        #expect(approved.isAccepted)
        #expect(approved.drills.flatMap(\.cases).flatMap(\.warnings) == ["A job runs less often."])
    }

    @Test func `no approval replaces a check that could not be made`() throws {
        let configuration = try Self.configuration("{cluster: {vault: [Apply]}}")
        var unchecked = Self.unproven(leavingOut: "site.yml")
        unchecked.cause = .notSeen
        var unnamed = Self.unproven(leavingOut: "site.yml")
        unnamed.change?.notApplied = []
        for verdict in [unchecked, unnamed] {
            #expect(try !decide(Self.play, by: configuration, checks: [verdict], isApproved: true).isAccepted)
        }
    }

    @Test(arguments: [true, nil])
    func `the variants are left out only if nothing was applied`(appliesNothing: Bool?) throws {
        let configuration = try Self.configuration("{cluster: {vault: [Apply]}}\nbadNightMustPass: [Apply]")
        let checks = [Self.unproven(leavingOut: "site.yml", appliesNothing: appliesNothing)]
        let decision = try decide(Self.play, by: configuration, checks: checks, isApproved: true)
        #expect(decision.drills.flatMap(\.missing).count == (appliesNothing == true ? 0 : 2))
    }

    @Test(arguments: [true, false])
    func `a class without a drill is covered by Apply only if its file has taken effect`(isApplied: Bool)
        throws
    {
        let verdict = Self.passed("Apply") {
            $0.change = Verdict.ChangeReport()
            $0.change?.notApplied = isApplied ? [] : [.init("dns/home.zone", because: "no step has read it")]
        }
        let decision = try decide(
            "Fixtures/cluster/dns/home.zone", by: Self.configuration("{cluster: {dns: [Apply]}}"),
            checks: [verdict])
        #expect(decision.reasons.count { $0.contains("class dns has no drill") } == (isApplied ? 0 : 1))
    }
}
