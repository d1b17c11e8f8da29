import Evidence
import Runbooks
import Testing

@testable import Gate

/// One lab has the playbooks of a repository, and another its Applications.
struct OtherLabsTests {
    private typealias File = Verdict.ChangeReport.UnappliedFile

    private func apply(_ profile: String, applied: [String]?, unused: [File] = []) -> RequiredRun {
        var verdict = ProvenVerdict(run: "r1", profile: profile, drill: "Apply", case: "the change")
        verdict.change = .init()
        verdict.change?.applied = applied
        verdict.change?.notApplied = unused
        verdict.change?.appliesNothing = applied == [] ? true : nil
        var plain = RequiredRun.Case(name: "the change", obstacles: [])
        plain.applied = verdict
        return RequiredRun(
            profile: profile, drill: "Apply", section: nil, classes: [.ansible], cases: [plain])
    }

    private func ofApps(_ unused: [File], beside servers: RequiredRun) throws -> Verdict.ChangeReport {
        let checks = [apply("apps", applied: [], unused: unused), servers].sharingAppliedFiles { $1 }
        return try #require(checks[0].countedVerdict?.change)
    }

    private let play = File("site.yml", because: "no Application of the lab deploys it")

    @Test func `a file that one lab has applied does not concern the other`() throws {
        #expect(try ofApps([play], beside: apply("servers", applied: ["site.yml"])).isOnlyForOtherLabs)
    }

    @Test func `a file that no lab has applied remains, and so do the drills`() throws {
        let others = [
            File("old.yml", because: "no Application of the lab deploys it"),
            File("RECOVERY.md", because: nil),
        ]
        for other in others {
            let change = try ofApps(
                [play, other], beside: apply("servers", applied: ["site.yml"], unused: [other]))
            #expect(change.notApplied == [other] && !change.isOnlyForOtherLabs)
        }
    }

    @Test func `a lab that is not sure, or whose run does not count, excuses nothing`() throws {
        var failed = apply("servers", applied: ["site.yml"])
        failed.cases[0].obstacles = [.drill("run r1 failed")]
        for servers in [apply("servers", applied: nil), failed] {
            #expect(try ofApps([play], beside: servers).notApplied == [play])
        }
    }

    @Test func `an old image is not excused by a play that copies its source`() throws {
        let source = File("app/main.go", because: "the lab has only an archive", miss: .image)
        #expect(
            try ofApps([source], beside: apply("servers", applied: ["app/main.go"])).notApplied == [source])
    }
}
