import DrillManifest
import Evidence
import Foundation
import StrictYAML
import Testing

@testable import DrillEngine
@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

struct ParityTests {
    private static let declarations = """
        components:
          - {component: Vault, prod: Vault, kind: same, here: {name: Vault, version: 1.21.4}}
          - {component: k3s, prod: k3s, kind: substitution, here: {name: k8s, version: v1.34, prodVersion: v1.34+k3s1}}
          - {component: apps, prod: many, kind: substitution, here: {name: few, version: erp, prodVersion: "cms, erp"}}
          - {component: ingress, prod: Traefik, kind: substitution, here: {name: Traefik, version: 3.7.1}}
          - {component: Longhorn, prod: Longhorn, kind: absence}
        """
    private static let observed = [
        ("Vault", "1.21.4"), ("k3s", "v1.34"), ("apps", "erp"), ("ingress", "3.7.1"), ("Longhorn", nil),
    ].map { (name: String, version: String?) in
        ParityObservation(component: name, prod: "", expected: version, observed: version)
    }

    private let files: ProfileFixture

    init() throws { files = try ProfileFixture() }

    private func facts(_ text: String) throws -> ProdFacts {
        try files.write(text, to: "prod.yml")
        return try ProdFacts(contentsOf: "\(files.folder.path)/prod.yml", name: "prod.yml")
    }

    @Test(arguments: [
        ("1.21.4", "1.21.4", true, "1.21.4"),
        ("1.21.4", "1.22.0", false, "declared 1.21.4, seen 1.22.0"),
        ("1.21.4", "", false, "declared 1.21.4, seen nothing"),
        ("cms, erp", "erp", false, "declared cms, erp, seen erp (missing: cms)"),
        (
            "cms, erp", "erp, shop", false,
            "declared cms, erp, seen erp, shop (missing: cms; undeclared: shop)"
        ),
    ])
    func theLabIsComparedWithItsDeclaration(declared: String, observed: String, holds: Bool, seen: String) {
        let observations = [
            ParityObservation(component: "part", prod: "", expected: declared, observed: observed),
            ParityObservation(component: "absent", prod: "", expected: nil, observed: nil),
        ]
        #expect(Parity.checks(of: observations) == [.init(name: "part", holds: holds, seen: seen)])
    }

    @Test(arguments: [
        ("Vault: 1.21.4", true, "1.21.4: as in the lab"),
        ("Vault: 1.20", false, "1.20: declared as the same, but the lab has 1.21.4"),
        ("k3s: v1.34+k3s1", true, "v1.34+k3s1: a declared difference from the lab's v1.34"),
        ("k3s: v1.35+k3s1", false, "v1.35+k3s1: `prodVersion` is v1.34+k3s1"),
        ("apps: cms, erp, shop", false, "cms, erp, shop: `prodVersion` is cms, erp (undeclared: shop)"),
        ("ingress: 2.11", false, "2.11: the lab has 3.7.1, and no `prodVersion` declares the difference"),
        ("Longhorn: 1.10.0", true, "1.10.0: declared as absent from the lab"),
        ("Redis server: 7", false, "7: parity.yml has no such component"),
        ("vault: 1.21.4", false, "1.21.4: parity.yml has no such component; did you mean `Vault`?"),
    ])
    func aFactOfProdIsAsInTheLabOrDeclared(fact: String, holds: Bool, seen: String) throws {
        try files.write(Self.declarations, to: "parity.yml")
        let declared = try ParityManifest(contentsOf: "\(files.folder.path)/parity.yml")
        #expect(
            try facts(fact).checks(against: declared, observed: Self.observed) == [
                .init(name: "\(fact.prefix { $0 != ":" }) in prod", holds: holds, seen: seen)
            ])
    }

    @Test func whatProdsFactsLeaveOutIsListed() throws {
        #expect(try facts("Vault: 1.21.4\napps: erp").missing(from: Self.observed) == ["k3s", "ingress"])
    }

    @Test(arguments: [
        ("", "prod.yml:1: this file lists no versions; write `component: version` on each line"),
        ("Vault: 1.21.4\nk3s:\n", "prod.yml:2: k3s: give its version, or leave it out"),
        ("Vault: 1.21.4\nk3s: ''\n", "prod.yml:2: k3s: give its version, or leave it out"),
    ])
    func anEmptyFactIsAnError(text: String, message: String) {
        let error = #expect(throws: YAMLError.self) { try facts(text) }
        #expect(error?.description == message)
    }
}
