import StrictYAML
import Testing

@testable import Runbooks

/// Which variants a case has, and which steps warn an operator who starts over.
struct BadNightTests {
    /// In these texts, `«command»` stands for a block, and the one with `pg_restore` has `once`.
    private func wild(_ text: String) throws -> Wild {
        try Wild(
            text.replacing("«", with: "\n\n```sh\n").replacing("»", with: "\n```\n\n"),
            "steps: [{block: pg_restore, once: Do not repeat it.}]")
    }

    private func variants(drill: String = "{}", case one: String) throws -> [NightVariant] {
        try NightTerms(
            drill: YAMLNode(parsing: drill, file: "profile.yml").anyMapping(),
            case: YAMLNode(parsing: one, file: "profile.yml").anyMapping()
        ).variants(of: "lost")
    }

    @Test func `a case has one variant of each kind`() throws {
        #expect(
            try variants(case: "backup: {run: dump}").map(\.name) == [
                "lost [found late]", "lost [started over]", "lost [struck twice]",
            ])
    }

    @Test(arguments: [
        "Do not repeat this step.", "Don't run this twice!", "Run it only once.", "It is not idempotent.",
        "If you start over, keep that disk, and skip this step.", "A second run would discard new rows.",
        "Ne relancez pas cette commande.",
    ])
    func `the warning is quoted from above, inside or below the block`(words: String) throws {
        for text in [
            "«date»This loads it. \(words)«pg_restore»The time:«date»", "«# Load. \(words)\npg_restore»",
            "«pg_restore»\(words)",
        ] {
            let section = try wild(text).section()
            #expect(section.steps.compactMap(\.once?.warning) == [words], "\(text)")
            #expect(!section.findings.contains { [.setting, .doNotRun].contains($0.kind) }, "\(text)")
        }
    }

    @Test(arguments: [
        "Load it only once the app has stopped.«pg_restore»", "You can repeat this.«pg_restore»",
        "Do not repeat this.«date»This loads it.«pg_restore»", "«pg_restore»Do not repeat this.«date»",
        "This loads it. <!-- Do not repeat this. -->«pg_restore»",
    ])
    func `other words are no warning`(text: String) throws {
        let section = try wild(text).section()
        #expect(section.steps.compactMap(\.once).map(\.warning) == [nil])
        #expect(section.findings.contains { $0.isNote && $0.message == OnceRule.lackOfWarning })
    }

    @Test func `a variant that is not run says why`() throws {
        let found = try variants(
            drill: "skipBadNight: {started over: nobody can}", case: "realBackups: {a: b}")
        #expect(
            found.map(\.obstacle) == [
                "the case has no `backup`", "it is exempt: nobody can",
                "the section restores production's backup, and not a new one",
            ])
    }

    @Test(arguments: ["{found early: nobody can}", "{found late: true}"])
    func `an exemption needs a variant and a reason`(entry: String) {
        #expect(throws: YAMLError.self) { try variants(case: "skipBadNight: \(entry)") }
    }
}
