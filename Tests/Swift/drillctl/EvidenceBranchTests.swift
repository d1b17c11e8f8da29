import Evidence
import Foundation
import TestSupport
import Testing

/// Evidence and approvals on their way from the operator, over a server, to the workflow that `init` writes.
@Suite(.slow) struct EvidenceBranchTests {
    /// A shop whose changed pages are drilled, published and pushed.
    private static func promoted() async throws -> SplitShop {
        let lab = try await SplitShop()
        try await lab.edit()
        try lab.shop.drill()
        try await push(lab)
        return lab
    }

    private static func push(_ lab: SplitShop, exits status: Int32 = 0) async throws {
        try await lab.expectGate("--run", exits: status, saying: "committed to the branch drill-evidence")
        try await lab.sh("git push --quiet")
    }

    private static func pushFailure(_ lab: SplitShop) async throws {
        try lab.shop.drill(.failed)
        // With the failed change, `--run` would start a lab. So a change that lacks nothing takes the evidence along.
        try await lab.edit()
        try lab.shop.drill()
        try await lab.expectGate("--run", exits: 0)
        try await lab.sh("git reset --quiet --hard HEAD~ && git push --quiet")
    }

    /// Has somebody without the key add a commit to the server's branch.
    private static func tamper(_ lab: SplitShop, _ script: String) async throws {
        try await lab.sh(
            """
            git clone --quiet --branch drill-evidence \(lab.server) ../other && cd ../other
            \(script)
            git push --quiet
            """)
    }

    @Test func `a plain push carries the evidence, and has the forge check again`() async throws {
        let lab = try await SplitShop()
        try await lab.edit()
        let first = try await lab.sh("git push --quiet origin change && git rev-parse HEAD")
        try await lab.expectCI(passes: false, saying: "never drilled")
        try lab.shop.drill()
        try await Self.push(lab)
        try await lab.expectCI(passes: true, saying: "    accepted: RedisIsDown has passed\n")
        #expect(try await lab.sh("git rev-parse change~", in: lab.server) == first)

        let tips = try await lab.sh("git rev-parse HEAD origin/drill-evidence")
        try await lab.expectGate("--run", exits: 0)
        #expect(try await lab.sh("git rev-parse HEAD drill-evidence; git status --porcelain") == tips)
    }

    @Test(arguments: [
        "sed -i s/failed/passed/ */*/*/verdict.json; git commit --quiet --all --reuse-message HEAD",
        "sed -i '$d' chain.jsonl; git commit --quiet --all --message shorter",
        // The older commit's files and its signature, once as they were and once behind a merge.
        "git checkout --quiet HEAD~ -- .; git commit --quiet --all --reuse-message HEAD~",
        "git reset --quiet --hard $(git log -1 --format=%B HEAD~ | git commit-tree HEAD~^{tree} -p HEAD~ -p HEAD)",
    ])
    func `a commit without the key hides no failure`(script: String)
        async throws
    {
        let lab = try await Self.promoted()
        try await Self.pushFailure(lab)
        try await Self.tamper(lab, script)
        try await lab.expectCI(passes: false, saying: "failed: Redis does not answer")
        try lab.shop.drill()
        try await Self.push(lab, exits: 1)
        try await lab.expectCI(passes: false, saying: "your approval is missing", "it failed 1 of 3 times")
    }

    @Test func `an evidence folder from a backup hides no failure`() async throws {
        let lab = try await Self.promoted()
        try await lab.sh("cp -a ../evidence ../earlier")
        try await Self.pushFailure(lab)
        try await lab.sh("rm -r ../evidence; mv ../earlier ../evidence")
        try await lab.expectGate(exits: 1, saying: "failed: Redis does not answer")
        // The chain is as long as before, and signed.
        try lab.shop.drill()
        try await Self.push(lab, exits: 1)
        try await lab.expectCI(passes: false, saying: "your approval is missing", "it failed 1 of 3 times")
    }

    @Test func `a new trail may follow`() async throws {
        let lab = try await Self.promoted()
        try await lab.sh("mv ../evidence ../archived")
        try lab.shop.drill()
        try await Self.push(lab)
        try await lab.expectCI(passes: true)
    }

    @Test func `evidence that holds a secret is not committed`() async throws {
        let lab = try await SplitShop()
        try await lab.edit()
        let run = try lab.shop.store.openRun(RunRecord(), signedBy: nil)
        // Today's writer would remove the password, so the file is written as by an older release.
        var record = run.record
        record.providerLimits = ["https://deploy:not-for-the-server@example.org/"]
        try EvidenceJSON.pretty.encode(record).write(to: run.folder.appending(path: "run.json"))
        _ = try run.beginCase(Verdict(drill: "D", case: "c"), redactor: .none)
        try lab.shop.drill()
        try await lab.expectGate("--run", exits: 2, saying: "not committed, since it contains a secret")
        try await lab.sh("! git rev-parse --quiet --verify drill-evidence")
    }

    @Test func `an approval is for these contents, by a key of the base, and once`() async throws {
        let (lab, path) = (try await SplitShop(), ".gitea/workflows/gate.yml")
        func digest() async throws -> String {
            let said = try await lab.expectGate("--run", exits: 1, saying: "a person has to decide")
            return String(try #require(said.firstMatch(of: /--approve (\w{64})/)).1)
        }
        try await lab.edit(path)
        try lab.shop.drill()
        let first = try await digest()
        try await lab.expectGate(
            "--approve", String(first.reversed()), exits: 2, saying: "is not the digest of")
        var stranger = lab
        stranger.program.environment["DRILL_KEY"] = "\(lab.scratch)/stranger"
        try await stranger.sh("\(lab.program.path) key new")
        try await stranger.expectGate("--approve", first, exits: 2, saying: "only such a key can approve")

        try await lab.expectGate(
            "--approve", first, "--run", exits: 0, saying: "approved: clones/pages/\(path)")
        try await lab.sh("git push --quiet")
        try await lab.expectCI(passes: true)

        try await lab.sh("chmod +x \(path) && git commit --quiet --all --message m")
        #expect(try await digest() == first)
        // It is merged and taken back. The same edit then needs a person again.
        try await lab.sh(
            """
            git reset --quiet --hard HEAD~ && git revert --no-edit HEAD && git push --quiet origin HEAD:main
            git revert --no-edit HEAD
            """)
        #expect(try await digest() == first)
    }

    @Test func `init makes the key that signs without a variable, and offers the forge's workflow`()
        async throws
    {
        var lab = try await SplitShop()
        lab.program.environment["DRILL_KEY"] = nil
        let said = try await lab.sh(
            """
            git init --quiet --initial-branch=trunk new && cd new && git remote add origin git@github.com:acme/lab.git
            drillctl=\(lab.program.path)
            $drillctl init --from cluster 2>&1
            cmp .gate/keys/operator.pub ~/.config/recovery-drills/key.pub
            $drillctl init --package https://example.org/a_arm64.deb --sha256 \(String(repeating: "1", count: 64)) 2>&1
            cat .github/workflows/gate.yml
            """, in: lab.scratch)
        for words in [
            "for the gate in GitHub Actions", "an Actions policy allows `pull_request_target`",
            "runs-on: ubuntu-24.04-arm", "BRANCH: 'trunk'", "REPOSITORIES: new=acme/lab\n",
            "PACKAGE: 'https://example.org/a_arm64.deb'",
        ] {
            #expect(said.contains(words), "\(said)")
        }
        try lab.shop.drill()
        #expect(try await lab.program.run(["head"]).out.contains("keyid"))
    }
}
