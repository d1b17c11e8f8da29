import DNSRules
import DrillManifest
import Foundation
import StrictYAML
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// The keys of the gate `Plan`.
struct PlanGateTests {
    private let fixture: ProfileFixture

    init() throws {
        fixture = try ProfileFixture()
        for file in ["iac/main.tf", "dns/main.tofu", "zone.tfstate"] { try fixture.write("", to: file) }
    }

    private func gate(_ yaml: String) throws -> PlanGate {
        try PlanGate(
            YAMLNode(parsing: yaml, file: "profile.yml"),
            Components(files: ProfileFiles(folder: fixture.folder.path), machines: []))
    }

    @Test func readsItsKeysFromAFileOfTheirOwn() throws {
        try fixture.write(
            """
            roots:
              - {path: iac, state: /safe/state, env: {A: b, C: {run: cat /safe/c}}}
              - {path: ./dns/, state: zone.tfstate, plannedOnly: true}
            protected: [vault_mount]
            """, to: "plan.yml")
        let gate = try gate("from: plan.yml")
        #expect(gate.roots.map(\.state) == ["/safe/state", "zone.tfstate"])
        #expect(gate.plannedOnly == ["dns"])
        #expect(gate.rules.protected.map(\.text) == ["vault_mount"])
    }

    @Test(arguments: [
        ("roots: []", "at least one root"), ("{from: parity.yml, protected: [a]}", "unknown key `protected`"),
        ("roots: {path: plays, state: /s}", "not a folder with .tf files"),
        ("roots: {path: iac, state: zone.tfstate}", "plannedOnly"),
        ("roots: {path: dns, state: zone.tfstat, plannedOnly: true}", "did you mean `zone.tfstate`"),
        ("roots: {path: iac, state: /s, env: {A B: c}}", "the name of a variable"),
        ("{roots: {path: iac, state: /s}, protected: [a..b]}", "a type or an address"),
        ("{roots: {path: iac, state: /s}, throwawayZone: {name: a.test}}", "`id` is missing"),
    ])
    func namesAMistakeByItsLine(yaml: String, says: String) throws {
        let error = try #require(throws: YAMLError.self) { try gate(yaml) }
        #expect(error.line == 1 && error.message.contains(says), "\(error)")
    }
}
