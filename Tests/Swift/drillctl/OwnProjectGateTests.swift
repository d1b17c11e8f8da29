import Evidence
import Foundation
import TestSupport
import Testing

/// The gate in a user's own repository, whose rules are older than the gate.
@Suite(.slow) struct OwnProjectGateTests {
    private static let play = "roles/cache/tasks/main.yml"

    /// A shop whose runbook may call what is in `docs/scripts`.
    private static func shopWithScripts() throws -> ShopSite {
        try ShopSite {
            $0[ShopSite.manifest]?.replace("  reading: wide", with: "  files: [scripts]\n  reading: wide")
            $0["docs/scripts/start.sh"] = "systemctl start redis-server\n"
            $0["docs/scripts/steps.md"] = "start\n"
            $0["docs/motd"] = "Welcome\n"
            for name in ["notes", "page", "templates/mail"] { $0["docs/\(name).md"] = "Words.\n" }
            $0["group_vars/all.yml"]? += "page: docs/page.md  # Unlike docs/notes.md.\n"
        }
    }

    @Test(arguments: [
        "docs/scripts/start.sh", "docs/scripts/steps.md", "docs/motd", "docs/page.md",
        "docs/templates/mail.md",
    ])
    func `a file that verdicts are bound to is not harmless`(path: String) async throws {
        let shop = try Self.shopWithScripts()
        try shop.drill()
        try shop.edit(path)
        try await shop.expectRefused("ansible: \(path) (verdicts are bound to it", "these changed")
        try shop.drill()
        try await shop.expectAccepted()
    }

    @Test(arguments: [("docs/notes.md", false), ("docs/scripts/steps.md", true)])
    func `a page that goes into an image is no change of the recovery`(path: String, isOfRunbook: Bool)
        async throws
    {
        let shop = try Self.shopWithScripts()
        try shop.edit(ShopSite.manifest, to: "images: {shop: .}\n")
        try shop.site.git("tag", "--force", "base")
        try shop.edit(path)
        let said = try await shop.site.gate().out
        #expect(said.contains("ansible: \(path)") && said.contains("recovery: ") == isOfRunbook, "\(said)")
    }

    @Test func `words for people still are`() async throws {
        let shop = try Self.shopWithScripts()
        try shop.edit("docs/notes.md")
        try await shop.expectAccepted()
    }

    @Test func `a runbook that the rules do not name is not harmless`() async throws {
        let shop = try ShopSite {
            $0["OTHER.md"] = $0["docs/RECOVERY.md"]
            $0[ShopSite.manifest]?.replace("docs/RECOVERY.md", with: "OTHER.md")
        }
        try shop.edit("OTHER.md", "start redis-server", to: "start redis-cache")
        try await shop.expectRefused("never drilled")
    }

    @Test(arguments: [
        ".github/workflows/gate.yml", "drills/sandbox/people.yml", "drills/sandbox/page.sh",
        "roles/checks/lib.sh",
        "drills/sandbox/faults/values.yml", "roles/cache/files/stop.py",
    ])
    func `what judges a change needs approval`(path: String) async throws {
        let shop = try ShopSite {
            $0[".gate/rules.yml"]?.replace("&lab [", with: "&lab ['.github/**', ")
            $0[ShopSite.manifest]?.replace(
                "probes:\n",
                with:
                    "operator: {manualSteps: drills/sandbox/people.yml}\nprobes:\n  own: {script: drills/sandbox/page.sh}\n"
            )
            $0[ShopSite.manifest]?.replace("systemctl stop redis-server", with: "/usr/local/bin/stop.py now")
            $0[path] = "# as it was\n"
            $0["drills/sandbox/people.yml"] = "[]\n"
            $0["drills/sandbox/page.sh"] = ". roles/checks/lib.sh\n"
        }
        try shop.edit(path)
        try await shop.expectRefused("a person has to decide, because the gate relies on: \(path)\n")
    }

    @Test func `a pass after failures with the same files needs an approval`() async throws {
        let shop = try ShopSite()
        try shop.drill(.failed)
        try shop.edit(Self.play)
        try shop.drill()
        try shop.drill(.unproven)
        try shop.drill()
        let undisputed = try await shop.site.gate()
        #expect(undisputed.exit == 0 && !undisputed.out.contains("failed"), "\(undisputed)")
        try shop.drill(.failed)
        let last = try shop.drill(.failed)
        try shop.drill()
        let warning = "it failed 2 of 5 times with the same files, last in run \(last): Redis does not answer"
        let junit = "\(shop.site.program.scratch)/gate.xml"
        let refused = try await shop.site.gate()
        #expect(
            refused.exit == 1
                && refused.out.hasPrefix("refused: only your approval is missing: RedisIsDown / "))
        let digest = String(try #require(refused.out.firstMatch(of: /--approve (\w+)/)).1)
        let ended = try await shop.site.gate("--junit", junit, "--decided", digest)
        #expect(ended.out.contains("note: the gate cannot tell who has approved"))
        #expect(ended.exit == 0 && ended.out.contains("warning: \(warning)\n"), "\(ended)")
        #expect(
            ended.out.hasPrefix(
                "accepted: RedisIsDown has passed, with your approval; 1 case has also failed with these files\n"
            ))
        #expect(try await shop.site.gate("--json").out.contains(#""warning" : "\#(warning)""#))
        #expect(try String(contentsOfFile: junit, encoding: .utf8).contains("<system-out>\(warning)<"))
        try shop.drill(.failed)
        try shop.drill()
        #expect(try await shop.site.gate("--decided", digest).exit == 1, "a new failure needs a new approval")
    }

    @Test func `a runbook from elsewhere counts only with the repository's files`() async throws {
        let shop = try Self.shopWithScripts()
        let copy = "\(shop.site.program.scratch)/docs"
        try FileManager.default.copyItem(atPath: "\(shop.site.repository)/docs", toPath: copy)
        try shop.edit(Self.play)
        try shop.drill(runbook: "\(copy)/RECOVERY.md")
        try await shop.expectAccepted()
        try shop.edit("docs/scripts/start.sh", "redis-server", to: "redis-cache")
        try shop.drill(runbook: "\(copy)/RECOVERY.md")
        try await shop.expectRefused("these changed: the runbook's `files`")
    }

    @Test func `a drill that had a script which git ignores does not count`() async throws {
        let shop = try Self.shopWithScripts()
        try shop.site.git("rm", "--quiet", "--cached", "docs/scripts/start.sh")
        try shop.edit(".gitignore", to: "start.sh\n")
        try shop.drill()
        try await shop.expectRefused("these changed: the runbook's `files`")
    }

    @Test func `a rule can look at the whole file`() async throws {
        let shop = try ShopSite {
            $0[".gate/rules.yml"]? +=
                "  - {paths: *lab, content: '^kind: Disk', wholeFile: true, classes: [storage], why: w}\n"
            $0["roles/disk.yml"] =
                "kind: Disk\n" + String(repeating: "# far away\n", count: 50) + "replicas: 3\n"
        }
        try shop.edit("roles/disk.yml", "3", to: "1")
        try await shop.expectRefused("storage: roles/disk.yml (w)\n")
    }
}
