import Runbooks
import Testing

@testable import Gate

/// A mistake in a file of the gate is told in plain words, with file and line.
@Suite struct ConfigurationErrorTests {
    private static let grant = """
        maxAgeDays: 40
        grants:
          - component: Vault
            standIn: OpenBao
            classes: [vault]
            reason: close enough for unsealing
            expires: 2027-02-28

        """
    private static let owned = grant + "    owner: ops\n"

    private func message(_ file: String, _ text: String) -> String? {
        #expect(throws: GateError.self) { try Facts.readConfiguration(changing: file) { _ in text } }?
            .description
    }

    @Test(arguments: [
        (grant, "3: grants: the grant for Vault has no `owner`; every grant needs one"),
        (grant + "    owner: ' '\n", "3: grants: the grant for Vault has no `owner`; every grant needs one"),
        (grant + "    onwer: ops\n", "8: unknown key `onwer` in grants; did you mean `owner`?"),
        (
            owned.replacing("[vault]", with: "[valut]"),
            "5: grants.classes: unknown change class `valut`; did you mean `vault`?"
        ),
        (
            owned.replacing("02-28", with: "02-30"),
            "7: grants.expires: expected a day such as 2027-01-31, found `2027-02-30`"
        ),
        ("maxAgeDays: 400\n", "1: maxAgeDays: expected 1 to 366, found `400`"),
        ("", "1: the key `maxAgeDays` is missing"),
        (
            "maxAgeDays: 40\ngrants:\n\t- a\n",
            "3: a tab indents this line; YAML needs spaces"
        ),
    ])
    func policy(text: String, expected: String) {
        #expect(message("policy.yml", text) == ".gate/policy.yml:\(expected)")
    }

    @Test(arguments: [
        ("{paths: [a], why: w}", "rules: a rule needs `classes`, or `harmless: true`"),
        ("{paths: [a], harmless: true}", "rules: the key `why` is missing"),
        ("{paths: [], harmless: true, why: w}", "rules: `paths` is empty; a rule needs at least one pattern"),
        ("{paths: a, harmless: true, why: w}", "rules.paths: expected a list, found `a`"),
        (
            "{paths: [a], harmless: true, decided: true, why: w}",
            "rules: a rule with `harmless: true` cannot have `classes`, `decided` or `content`"
        ),
        (
            "{paths: [a], classes: [dns], wholeFile: true, why: w}",
            "rules: a rule with `wholeFile` needs `content`"
        ),
        (
            "{paths: [a], classes: [dns], content: '(', why: w}",
            "rules.content: `(` is not a valid regular expression"
        ),
    ])
    func rule(text: String, expected: String) {
        #expect(message("rules.yml", "rules:\n  - \(text)\n") == ".gate/rules.yml:2: \(expected)")
    }

    @Test func parity() {
        #expect(
            message("parity.yml", "components:\n  - component: k3s\n    kind: absent\n")
                == "Fixtures/cluster/parity.yml:3: components.kind: unknown kind `absent`; did you mean `absence`?"
        )
    }

    @Test func `anchors, aliases, merge keys and an empty why still open`() throws {
        let configuration = try Facts.readConfiguration(changing: "rules.yml") { _ in
            """
            rules:
              - &first {paths: &zones [a, b], classes: [dns], decided: yes, why: zones}
              - {<<: *first, classes: [pki]}
              - paths: *zones
                harmless: true
                why:
            """
        }
        #expect(configuration.rules.rules.map(\.paths) == [["a", "b"], ["a", "b"], ["a", "b"]])
        #expect(configuration.rules.rules.map(\.classes) == [[.dns], [.pki], []])
        #expect(configuration.rules.rules.map(\.needsApproval) == [true, true, false])
    }
}
