import Basics
import Evidence
import TestSupport
import Testing

/// What the gate says about a commit to an app, whose verdict of `Apply` is as a lab leaves it.
@Suite(.slow) struct ReleaseGateTests {
    private static let image = Verdict.ChangeReport.Image(
        name: "git.acme.test/acme/pages", before: "sha256:ca7830ce9e67", after: "sha256:6af0c28f519f",
        isFromArchive: false)
    private static let migration = "app/migrations/0002_periods.py"

    /// A project with the classes that `init` drafts for a cluster, and one drill that restores the app's database.
    private static func project(restoringWith command: String = "pg_restore --dbname=shop shop.dump")
        async throws -> SplitShop
    {
        try await SplitShop { files in
            files[".gate/policy.yml"] = "maxAgeDays: 40\n"
            files[".gate/rules.yml"] = """
                rules:
                  - {paths: ['clones/**'], classes: [gitops], why: what production is made from}
                  - {paths: ['**/migrations/**'], classes: [postgres], why: a migration}
                  - {paths: ['clones/**'], content: 'vault write', classes: [vault], why: a login of Vault}

                """
            files["docs/RECOVERY.md"] = "# Recovery\n\n## The database is lost\n\n```sh\n\(command)\n```\n"
            files[ShopSite.manifest]?.replace("RedisIsDown", with: "DatabaseDrop")
            files["RECOVERY_MAP.md"]?.replace(
                "Redis is down | RedisIsDown | first case | ansible,",
                with: "The database is lost | DatabaseDrop | first case | storage, postgres, gitops,")
        }
    }

    private func commit(_ paths: [String], in lab: SplitShop) async throws {
        let edits = paths.map { "mkdir -p $(dirname \($0)); echo '# more' >>\($0)" }
        try await lab.sh((edits + ["git add --all; git commit --quiet --message m"]).joined(separator: "\n"))
    }

    /// Stores the verdict of a release that has replaced the image and touched no data, as `edit` leaves it.
    private func apply(in lab: SplitShop, _ edit: (inout Verdict) -> Void = { _ in }) async throws {
        let base = String(try await lab.sh("git rev-parse main").dropLast())
        try lab.shop.drill { verdict in
            verdict.kind = .apply
            verdict.drill = Verdict.applySuite
            verdict.case = "the change"
            verdict.base = base
            verdict.section = nil
            verdict.mapRowSHA256 = nil
            verdict.drillSHA256 = nil
            verdict.checks = [.init(name: "applied", holds: true, seen: "")]
            verdict.change = .init()
            verdict.change?.images = [Self.image]
            verdict.change?.effects = [Self.image.effect]
            verdict.change?.onlyApps = ["shop"]
            verdict.change?.drillsOfUntouchedData = ["DatabaseDrop"]
            edit(&verdict)
        }
    }

    private static func touchDatabase(_ effect: Verdict.ChangeReport.Effect, in verdict: inout Verdict) {
        verdict.change?.effects.insert(effect, at: 0)
        verdict.change?.drillsOfUntouchedData = nil
        verdict.change?.restoringDrills = ["DatabaseDrop": ["pi1: database shop"]]
    }

    /// What the gate prints on both outputs, in their order.
    private func run(in lab: SplitShop, _ options: String = "--run") async throws -> String {
        try await lab.sh("\(lab.program.path) gate \(options) 2>&1 || true")
    }

    private func expectText(_ text: String, _ name: String) throws {
        let general = text.replacing(/run \d\S+/, with: "run RUN").replacing(/[0-9a-f]{64}/, with: "DIGEST")
        try expectGolden(general, "gate-release-\(name)")
    }

    @Test func `a failed release is called failed, and is to be corrected`() async throws {
        let lab = try await Self.project()
        try await commit([Self.migration], in: lab)
        let loss = Verdict.ChangeReport.Effect(
            .lost, "pi1: column checks.period (shop)", "20 of 40 values are overwritten")
        try await apply(in: lab) { verdict in
            verdict.result = .failed
            verdict.cause = .survey
            verdict.survey = .init(
                compared: [:], differences: [loss.what], declared: [], changesByItself: [], onlyCounted: [],
                notRead: [], seconds: 1)
            verdict.survey?.hasLostData = true
            verdict.explain(
                Explanation(
                    ["data is lost", "\(loss.what): \(loss.detail)"],
                    next: "Correct the change. Only if production can do without all of this, "
                        + "add --may-differ 'pi1: column checks.period'"))
            Self.touchDatabase(loss, in: &verdict)
        }
        try expectText(try await run(in: lab, ""), "failed")
    }

    @Test func `a release that lacks only an approval says so, and its last line gives it`() async throws {
        let lab = try await Self.project()
        try await commit([Self.migration] + (10..<78).map { "app/pages/\($0).html" }, in: lab)
        try await apply(in: lab) { verdict in
            Self.touchDatabase(.init(.declared, "pi1: column checks.fax (shop)", "dropped"), in: &verdict)
            verdict.change?.mayDiffer = ["pi1: column checks.fax"]
        }
        let early = try await run(in: lab, "")
        #expect(
            early.hasPrefix("refused: your approval is missing, and a verdict is missing for DatabaseDrop\n"))
        try lab.shop.drill(.failed, empty: true)
        try lab.shop.drill()
        let said = try await run(in: lab)
        try expectText(said, "approval")
        let options = try #require(said.firstMatch(of: /drillctl gate (.*)\n$/)).1
        let approved = try await run(in: lab, String(options))
        #expect(approved.contains("\naccepted: Apply, DatabaseDrop have passed, with your approval\n"))
        #expect(approved.hasSuffix("\nnext: git push\n"))
    }

    @Test func `a picture in a release needs an approval, and not every drill`() async throws {
        let lab = try await Self.project()
        try await lab.sh(#"printf 'PNG\000\001' >logo.png"#)
        try await commit([], in: lab)
        try await apply(in: lab)
        let said = try await run(in: lab)
        let reason = "only your approval is missing: the gate cannot search clones/pages/logo.png\n"
        #expect(said.contains(reason), "\(said)")
        let options = try #require(said.firstMatch(of: /drillctl gate (.*)\n$/)).1
        #expect(try await run(in: lab, String(options)).hasSuffix("\nnext: git push\n"))
    }

    @Test func `a README needs no lab and no drill`() async throws {
        let lab = try await Self.project()
        try await commit(["README.md"], in: lab)
        try await apply(in: lab) { verdict in
            verdict.change = .init()
            verdict.change?.changesNothing = true
        }
        try expectText(try await run(in: lab), "readme")
    }

    @Test(arguments: [
        ("pg_restore --dbname=shop shop.dump", false),
        ("kubectl -n shop scale deployment/shop --replicas=0", false),
        ("kubectl -n db exec postgres-0 -- psql -n shop", false),
        ("exec 2>&1", false),
        ("kubectl -n shop \\\n  exec deployment/shop -- ./manage restore", true),
        ("kubectl exec --namespace=\"$NS\" \"$pod\" -- restore -n other", true),
        ("kubectl -n shop create job again --from=cronjob/restore", true),
        ("kubectl run restore --image=git.acme.test/acme/pages:1", true),
        ("python3 pages/app/views.py", true),
    ])
    func `a release that has touched no data needs the restore only if its section uses the release`(
        command: String, isRequired: Bool
    ) async throws {
        let lab = try await Self.project(restoringWith: command)
        try await commit(["app/views.py"], in: lab)
        try await apply(in: lab)
        try await lab.expectGate(
            exits: isRequired ? 1 : 0,
            saying: isRequired
                ? "refused: a verdict is missing for DatabaseDrop\n"
                : "not required, since the change has not touched their data: DatabaseDrop\n")
    }

    @Test(arguments: ["more than apps", "data not measured", "unproven", "asked for"])
    func `in doubt, a release needs the restore`(doubt: String) async throws {
        let lab = try await Self.project()
        try await commit(["app/views.py"], in: lab)
        try await apply(in: lab) { verdict in
            if doubt == "more than apps" { verdict.change?.onlyApps = nil }
            if doubt == "data not measured" { verdict.change?.drillsOfUntouchedData = nil }
            if doubt == "unproven" { verdict.result = .unproven }
        }
        let said = try await run(in: lab, doubt == "asked for" ? "--class gitops" : "")
        #expect(said.hasPrefix("refused: ") && said.contains("missing first case"), "\(said)")
    }
}
