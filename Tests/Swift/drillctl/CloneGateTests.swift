import Evidence
import Foundation
import TestSupport
import Testing

/// The gate in a lab of two repositories.
@Suite(.slow) struct CloneGateTests {
    @Test func `a change of a clone counts only with the files that were drilled`() async throws {
        let lab = try await SplitShop()
        try lab.shop.drill()
        try await lab.edit()
        try await lab.expectGate(
            exits: 1, saying: "ansible: clones/pages/index.html (the pages)",
            "these changed: the files of a seeded clone (clones/pages/index.html)")
        try lab.shop.drill()
        try await lab.expectGate(exits: 0)
        try await lab.sh("chmod +x index.html && git commit --quiet --all --message m")
        try await lab.expectGate(exits: 1, saying: "the files of a seeded clone")
    }

    @Test(arguments: [
        "echo more >>index.html", "touch new",
        "git update-index --assume-unchanged index.html; echo more >>index.html",
    ])
    func `a clone with edits is not its commit`(edit: String) async throws {
        let lab = try await SplitShop()
        try await lab.edit()
        try await lab.sh(edit)
        try lab.shop.drill()
        try await lab.expectGate(exits: 1, saying: "the files of a seeded clone")
    }

    @Test func `two changes that were drilled together count for neither`() async throws {
        let lab = try await SplitShop()
        try await lab.edit()
        try await lab.edit("site.yml", in: lab.project)
        try lab.shop.drill()
        try await lab.expectGate(exits: 1, saying: "these changed: the profile's files")
        try await lab.expectGate(in: lab.project, exits: 1, saying: "the files of a seeded clone")
        // Once one of them is the base, the other one was drilled with it.
        try await lab.sh("git push --quiet origin HEAD:main")
        try await lab.expectGate(in: lab.project, exits: 0)
    }

    @Test func `rules come from the project's base, and the project from the clone's`() async throws {
        let lab = try await SplitShop {
            $0[".gate/rules.yml"]?.replace("clones/pages/**", with: "clones/pages/*.html")
        }
        try await lab.edit("style.css")
        try await lab.sh(
            "sed -i 's|/\\*.html|/**|' .gate/rules.yml && git commit --quiet --all --message m",
            in: lab.project)
        try await lab.sh(
            "echo 'project: ../nowhere' >.gate/project.yml && git commit --quiet --all --message m")
        try await lab.expectGate(
            exits: 1, saying: "no rule of .gate/rules.yml matches clones/pages/style.css",
            "the gate relies on: clones/pages/.gate/project.yml")
        #expect(try await lab.program.run(["explain"]).out.contains("RedisIsDown"))
    }

    @Test(arguments: [".gitea/workflows/gate.yml", "check.sh"])
    func `what judges a change needs approval in a clone too`(path: String) async throws {
        let lab = try await SplitShop {
            $0[ShopSite.manifest]?.replace(
                "probes:\n", with: "probes:\n  own: {run: bash clones/pages/check.sh}\n")
        }
        try await lab.edit(path)
        try await lab.expectGate(exits: 1, saying: "the gate relies on: clones/pages/\(path)\n")
    }

    @Test func `an applied change counts only from the clone's base`() async throws {
        let lab = try await SplitShop {
            $0[".gate/policy.yml"] = ShopSite.policy(apply: true)
        }
        try await lab.edit()
        try await lab.edit()
        try lab.shop.drill()
        for (base, status, words) in [
            ("HEAD~", Int32(1), "applied a change to another base"), ("main", 0, "accepted"),
        ] {
            let commit = String(try await lab.sh("git rev-parse \(base)").dropLast())
            try lab.shop.drill {
                ($0.kind, $0.drill, $0.base) = (.apply, Verdict.applySuite, commit)
                ($0.section, $0.mapRowSHA256, $0.drillSHA256) = (nil, nil, nil)
                $0.checks = [.init(name: "applied", holds: true, seen: "")]
            }
            try await lab.expectGate(exits: status, saying: words)
        }
    }

    @Test func `an applied change counts after its base was squashed`() async throws {
        let lab = try await SplitShop {
            $0[".gate/policy.yml"] = ShopSite.policy(apply: true)
        }
        try await lab.edit("first.html")
        let base = try RunRecord(run: lab.shop.store.runFolder(lab.shop.drill())).digests
        let commit = String(try await lab.sh("git rev-parse HEAD").dropLast())
        try await lab.edit()
        try lab.shop.drill()
        try lab.shop.drill(builtFrom: Digests.lab(plays: base.plays, clones: base.clones)) {
            ($0.kind, $0.drill, $0.base) = (.apply, Verdict.applySuite, commit)
            ($0.section, $0.mapRowSHA256, $0.drillSHA256) = (nil, nil, nil)
            $0.checks = [.init(name: "applied", holds: true, seen: "")]
        }
        try await lab.expectGate(exits: 1, saying: "another base")
        try await lab.sh(
            "git push -q origin $(git commit-tree -p main -m squashed HEAD~^{tree}):main; git rebase -q origin/main"
        )
        try await lab.expectGate(exits: 0)
    }

    @Test func `a worktree of a clone is that clone, also for its hooks`() async throws {
        let lab = try await SplitShop()
        let worktree = "\(lab.scratch)/far/away"
        try await lab.sh("git worktree add --quiet \(worktree)")
        try await lab.edit(in: worktree)
        let said = try await lab.sh(
            """
            printf '#!/bin/sh\\n\(lab.program.path) gate\\n' >\(lab.pages)/.git/hooks/post-commit
            chmod +x \(lab.pages)/.git/hooks/post-commit
            git commit --allow-empty --message m 2>&1
            """, in: worktree)
        #expect(
            said.contains("ansible: clones/pages/index.html") && said.contains("never drilled"), "\(said)")
    }

    @Test func `it cannot tell without a repository of the lab, or in one that is none`() async throws {
        let lab = try await SplitShop()
        try await lab.edit("site.yml", in: lab.project)
        try await lab.sh("git clone --quiet \(lab.server) ../other")
        try await lab.expectGate(in: "\(lab.scratch)/other", exits: 2, saying: "no profile in origin/main of")
        try await lab.sh("mv pages gone", in: lab.scratch)
        try await lab.expectGate(
            in: lab.project, exits: 2, saying: "`../pages` is not at SCRATCH/pages; clone it there")
    }

    @Test func `a run says first what no drill can cure`() async throws {
        let lab = try await SplitShop { $0["drills/sandbox/parity.yml"]? += "    changeClasses: [ansible]\n" }
        try await lab.edit()
        try await lab.edit("site.yml", in: lab.project)
        try await lab.sh(
            """
            git switch --quiet main && git commit --quiet --allow-empty --message newer && git push --quiet origin main
            git switch --quiet change && touch new && rm ../key ../key.pub && \(lab.program.path) key new
            """)
        try await lab.expectGate(
            "--run", exits: 1, saying: "nothing was run",
            "stands in for machines, which does not count for class ansible",
            "SCRATCH/key is not a key of .gate/keys",
            "git merge origin/main", "SCRATCH/pages has files that are not committed (new)",
            "git -C SCRATCH/checkout switch --detach origin/main", "\nnext: add a grant to .gate/policy.yml")
    }
}
