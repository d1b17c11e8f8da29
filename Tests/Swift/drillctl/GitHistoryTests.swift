import Evidence
import Foundation
import TestSupport
import Testing

/// The laptop and CI give the same answer, whatever happens to the commits and wherever the drills run.
@Suite(.slow) struct GitHistoryTests {
    @Test func `an amend needs no new drill, unless it changes a file`() async throws {
        let one = try await Laptop.first()
        try await one.edit()
        try one.drill()
        try await one.sh(
            "git commit --amend -m other; drillctl gate --run; git push -u origin HEAD; \(Laptop.ci)")
        try await one.expect(
            "chmod +x site.yml; git commit --all --amend -m m; ! drillctl gate",
            says: "are executable (site.yml)")
        try await one.expect("git push --force; ! \(Laptop.ci)", says: "are executable")
    }

    @Test func `a base that has moved is merged in, as in CI`() async throws {
        let one = try await Laptop.first()
        let two = try await one.clone("two")
        try await one.promote()
        for (path, gate, words) in [
            ("README.md", "drillctl gate", "accepted: RedisIsDown"),
            ("site.yml", "! drillctl gate", "files (site.yml)"),
        ] {
            try await two.edit(path)
            try await two.sh("git push origin HEAD:main")
            try await one.expect("git fetch; \(gate)", says: words)
        }
        try await two.sh("echo other >roles/one.yml; git add -A; git commit -m m; git push origin HEAD:main")
        try await one.expect("git fetch; ! drillctl gate", says: "cannot tell", "git merge origin/")
    }

    @Test(arguments: [true, false])
    func `another place adds evidence, and hides no failure`(isWorktree: Bool) async throws {
        let one = try await Laptop.first()
        let two = try await isWorktree ? one.worktree("two") : one.clone("two")
        try await one.promote()
        try await two.promote()
        for place in [one, two] { try await place.sh(Laptop.ci) }
        try await two.sh("git fetch; git reset --hard origin/one; drillctl gate")
        try two.drill(.failed)
        if !isWorktree { try await two.sh("\(Laptop.publish); git push --force") }
        try await one.expect("git fetch; ! drillctl gate", says: "failed: Redis does not answer")
        try one.drill()
        try await one.expect(
            #"""
            drillctl gate --run --approve $(drillctl gate | grep -oP -- '--approve \K\w+') >/dev/null
            git push; \#(Laptop.ci)
            """#, says: "it failed 1 of 3 times")
    }

    @Test func `an approval that is not pushed outlives a fetch of other evidence`() async throws {
        let one = try await Laptop.first()
        try await one.edit(".gate/policy.yml")
        try one.drill()
        try await one.sh(#"drillctl gate --approve $(drillctl gate | grep -oP -- '--approve \K\w+')"#)
        try await one.clone("two").promote()
        try await one.sh("git fetch; drillctl gate --run; git push -u origin HEAD; \(Laptop.ci)")
    }

    @Test func `a control from another clone counts, but not from before a loss of controls`() async throws {
        let one = try await Laptop.first { $0[".gate/policy.yml"] = ShopSite.policy(controls: true) }
        try one.shop.drill(.failed, empty: true, in: one.folder)
        try await one.promote()
        let two = try await one.clone("two")
        try await two.edit()
        try two.shop.drill(.passed, empty: true, in: one.folder)
        try two.drill()
        try await two.sh("drillctl gate")
        try one.drill()
        try await one.sh("rm -r evidence/mutations; \(Laptop.publish); git push")
        try await two.expect("git fetch; ! drillctl gate", says: "not yet failed with an empty section")
        try two.shop.drill(.failed, empty: true, in: two.folder)
        try await two.sh("drillctl gate")
    }

    @Test(arguments: ["--depth 1", "--single-branch", "--depth 1 --no-single-branch"])
    func `a partial clone is refused with the command that completes it`(options: String) async throws {
        let one = try await Laptop.first()
        try await one.promote()
        let two = try await one.clone("two", options: options)
        try await two.edit()
        try two.drill()
        let said = try await two.sh("! drillctl gate --run")
        try await two.sh(String(try #require(said.firstMatch(of: /run there: (.*)/), "\(said)").1))
        try await two.sh("drillctl gate --run; git push -u origin HEAD; \(Laptop.ci)")
    }

    @Test func `a branch that an earlier release wrote is read and continued`() async throws {
        let source = Laptop(shop: try ShopSite(), name: "checkout")
        try await source.sh(
            "git clone --bare -b main \(Program.checkout)/Tests/Released/signed-shop.bundle ../server.git")
        let one = try await source.clone("one")
        try await one.sh(
            """
            git tag released origin/drill-evidence; cp ../key.pub .gate/keys/new.pub
            echo '\(ShopSite.policy())' >.gate/policy.yml
            git add --all; git commit -m m; git push origin HEAD:main; git merge --no-edit origin/limit-memory
            """)
        // Only time and a new version may outdate its verdict.
        let said = try await one.sh("drillctl gate || true")
        #expect(
            said.contains(/^accepted|is older than the|these changed: the version of drillctl/), "\(said)")
        try await one.promote()
        try await one.sh("git merge-base --is-ancestor released origin/drill-evidence; \(Laptop.ci)")
    }

    @Test func `files that git converts count as git stores them`() async throws {
        let one = try await Laptop.first {
            $0[".gitattributes"] = "* text eol=crlf\n*.png -text filter=secret\n.gitignore -text\n"
            $0[".gate/policy.yml"] = ShopSite.policy(controls: true)
            $0[ShopSite.manifest]?.replace("  reading: wide", with: "  files: [scripts]\n  reading: wide")
            $0[ShopSite.manifest]?.replace(
                "probes:\n", with: "probes:\n  own: {run: python3 docs/scripts/a.py}\n")
            ($0["docs/scripts/a.py"], $0["docs/map.png"]) = ("pass\n", "cvpgher\n")
        }
        try await one.expect(
            """
            for way in clean smudge; do git config filter.secret.$way 'tr a-z n-za-m'; done
            rm docs/map.png; git checkout docs; cat -A docs/map.png docs/scripts/a.py
            """, says: "picture", "pass^M")
        try await one.edit()
        try one.shop.drill(.failed, empty: true, in: one.folder)
        try one.drill()
        try await one.sh("drillctl gate; drillctl gate --run; git push -u origin HEAD; \(Laptop.ci)")
        try await one.edit("docs/map.png")
        try await one.expect("! drillctl gate", says: "the profile's files (docs/map.png)")
    }

    @Test func `a pointer of LFS does not hide the class of its file`() async throws {
        let one = try await Laptop.first()
        try await one.sh("echo 'version https://git-lfs.github.com/spec/v1' >roles/dump.sql")
        try await one.edit()
        try one.drill()
        try await one.expect("! drillctl gate", says: "does not show the contents of roles/dump.sql")
    }

    @Test func `a page that only the operator's variables name needs a drill`() async throws {
        let one = try await Laptop.first {
            $0[ShopSite.manifest]?.replace(
                "probes:\n", with: "operator: {env: {PAGE: docs/page.md}}\nprobes:\n")
        }
        // The first edit adds the page, so the base does not know it.
        for _ in 0..<2 {
            try one.drill()
            try await one.edit("docs/page.md")
            try await one.expect("! drillctl gate", says: "the profile's files (docs/page.md)")
            try await one.sh("git push origin HEAD:main")
        }
    }
}
