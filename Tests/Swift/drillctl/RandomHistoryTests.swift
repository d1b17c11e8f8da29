import Evidence
import Foundation
import TestSupport
import Testing

@testable import QEMUProvider

/// Two clones and a worktree do random things with git, between drills that pass or fail.
@Suite(.slow) struct RandomHistoryTests {
    private static let push = "git push --force-with-lease --set-upstream origin HEAD"
    private static let commands = [
        "git commit --amend -m \"$(git log -1 --format=%s)+\"", "git fetch",
        "git fetch; git rebase --force origin/main",
        "git reset --soft $(git merge-base HEAD origin/main); git commit -m squashed", push,
        "git fetch; \(push)",
    ]

    @Test(arguments: 1...4 as ClosedRange<UInt64>)
    func `the laptop answers as a fresh clone does, and no evidence is lost`(seed: UInt64) async throws {
        var dice = SplitMix(state: seed)
        let one = try await Laptop.first()
        let places = try await [one, one.clone("two"), one.worktree("three")]
        let base = try await one.clone("other")
        // The worst result for each state of the roles, which are all that the lab gets of the edits.
        var results: [String: Verdict.Result] = [:]
        var runs: [String] = []
        try await one.sh("git -C ../server.git config core.logAllRefUpdates true")
        for place in places { try await place.edit() }
        for step in 0..<30 {
            let place = try #require(places.randomElement(using: &dice))
            switch Int.random(in: 0..<20, using: &dice) {
            case 0: try await place.edit()
            case 1: try await place.edit("\(place.name).md")
            case 2:
                try await base.edit(step < 10 ? nil : "README.md")
                try await base.sh("git push origin HEAD:main")
            case let roll where roll < 9:
                let result: Verdict.Result = roll < 7 ? .passed : .failed
                runs.append(try place.drill(result))
                let roles = try await place.sh("git rev-parse HEAD:roles")
                if results[roles] != .failed { results[roles] = result }
            case 9...11: try await place.sh(Laptop.publish)
            default: try await place.sh(try #require(Self.commands.randomElement(using: &dice)))
            }
        }
        for place in places { try await place.sh("\(Laptop.publish); \(Self.push)") }
        for place in places {
            // Only a machine that still has the drilled commit can name the changed files.
            let shown = #"2>&1 | sed -E 's/(these changed: .*) \(.*\)$/\1/' || true"#
            let here = try await place.sh("git fetch --quiet; drillctl gate \(shown)")
            #expect(try await place.sh("\(Laptop.ci) \(shown)") == here)
            let merged = try await place.sh(
                "git rev-parse $(git merge-tree --write-tree HEAD origin/main):roles")
            #expect(here.hasPrefix(results[merged] == .passed ? "accepted" : "refused"), "\(here)")
        }
        let files = try await one.sh(
            """
            cd ../server.git
            for tip in $(git rev-list --walk-reflogs drill-evidence); do git merge-base --is-ancestor $tip drill-evidence; done
            git log --format= --name-only -m drill-evidence
            """)
        #expect(runs.filter { !files.contains("\($0)/run.json") } == [])
    }
}
