import StrictYAML
import Testing

@testable import Runbooks

/// Which variants a case has, and what an operator follows who starts over.
struct BadNightTests {
    private func section() throws -> Section {
        let text = """
            # Restore

            ```sh
            kubectl get pods
            ```

            <!-- drillctl: once: it discards new rows -->
            ```sh
            pg_restore dump
            ```

            ```sh
            mkdir /srv/new
            ```

            ```sh
            systemctl start app
            ```

            ```sh
            curl -f http://app/
            ```

            """
        return try Runbook(text: text, name: "R.md").section(titled: "Restore")
    }

    private func variants(drill: String = "{}", case one: String) throws -> [NightVariant] {
        try NightTerms(
            drill: YAMLNode(parsing: drill, file: "profile.yml").anyMapping(),
            case: YAMLNode(parsing: one, file: "profile.yml").anyMapping()
        ).variants(of: "lost", following: section())
    }

    @Test func `it starts over after each step that changes something, but the last`() throws {
        #expect(
            try variants(case: "backup: {run: dump}").map(\.name) == [
                "lost [found late]", "lost [started over after step 2]", "lost [started over after step 3]",
                "lost [struck twice]",
            ])
    }

    @Test func `a marked step that is done is not repeated`() throws {
        let section = try section()
        let (before, after, left) = section.interrupted(at: try #require(section.interruptions.last))
        #expect(before.steps == Array(section.steps[..<3]))
        #expect(left == [section.steps[1]] && after.steps == section.steps.filter { $0 != left[0] })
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
