import DrillManifest
import Foundation
import Runbooks
import StrictYAML
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// What a manifest says under `gates` for Parity, Canary and Idempotence.
struct GateSettingsTests {
    private static let canary = """
        runbook: {path: NEW_APP.md, values: {app: canary}}
        section: Add an app
        links:
          repository: {run: test -d canary}
          answer: {use: http, url: "http://web/"}
        """

    private let files: ProfileFixture

    init() throws {
        files = try ProfileFixture()
        try files.write("# Add an app\n\n```sh\ncreateuser <app>_role\n```\n", to: "NEW_APP.md")
    }

    private var components: Components {
        Components(files: ProfileFiles(folder: files.folder.path), machines: ["web"])
    }

    private func mistake(of gate: String, in text: String) -> String? {
        #expect(throws: YAMLError.self) {
            try GateSettings(gate, YAMLNode(parsing: text, file: "profile.yml"), components)
        }?.description
    }

    @Test func theCanaryKeepsItsLinksInOrderAndNamesItsApp() throws {
        let canary = try Canary(YAMLNode(parsing: Self.canary, file: "profile.yml"), components)
        #expect(canary.links.map(\.name) == ["repository", "answer"])
        let steps = try canary.section(in: components.files).runnableSteps()
        #expect(steps.map(\.block?.script) == ["createuser canary_role\n"])
    }

    @Test(arguments: [
        ("NEW_APP.md", "NEW_APPS.md", "1: runbook: `NEW_APPS.md` does not exist; did you mean `NEW_APP.md`?"),
        ("links:", "link:", "3: unknown key `link`; did you mean `links`?"),
        (
            "canary}\n  answer", "canary, on: wep}\n  answer",
            "4: links.repository.on: unknown machine `wep`; did you mean `web`?"
        ),
        ("use: http", "use: htp", "5: links.answer.use: unknown probe `htp`; did you mean `http`?"),
    ])
    func aMistakeInTheCanaryIsToldByLine(old: String, new: String, message: String) {
        #expect(
            mistake(of: "Canary", in: Self.canary.replacing(old, with: new)) == "profile.yml:" + message)
    }

    @Test func aCanaryNeedsALink() {
        #expect(
            mistake(of: "Canary", in: "{runbook: NEW_APP.md, section: Add an app, links: {}}")
                == "profile.yml:1: links: name at least one")
    }

    @Test func theOtherGatesAreStrictToo() throws {
        #expect(
            mistake(of: "Idempotence", in: "check: false")
                == "profile.yml:1: unknown key `check`; there are none")
        try files.write("Vault:\n", to: "prod.yml")
        #expect(
            mistake(of: "Parity", in: "prod: prod.yml")
                == "prod.yml:1: Vault: give its version, or leave it out")
    }
}
