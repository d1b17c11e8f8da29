import ArgumentParser
import DrillLab
import DrillManifest
import DrillRunner
import Foundation
import Testing

@testable import DrillEngine
@testable import drillctl

/// `drillctl run`, `make drill` and the suites of `swift test` choose by one rule.
struct FrontsTests {
    private let checkout = Checkout(path: Program.checkout)
    private static let tests = [
        "Drills.VaultSeal/vaultIsSealed(_:)", "Drills.NodeKill/aMachineIsDown(_:)",
        "Drills.Longhorn/NodeLoss/aNodeIsDead(_:)",
    ]

    private func titles(_ selection: Selection) throws -> [String] {
        let chosen = try selection.choose(
            from: checkout.profile(named: "cluster", as: Settings(variables: [:])), in: checkout)
        return chosen.cases.map { "\($0.drill) / \($0.name)" } + chosen.gates.map(\.name)
    }

    private func ofMake(_ variables: [String: String]) throws -> Selection {
        try Selection(
            ofMake: Settings(variables: variables),
            for: checkout.profile(named: "cluster", as: Settings(variables: [:])),
            in: checkout, tests: Self.tests)
    }

    @Test(arguments: [
        (["VaultSeal"], ["FILTER": "VaultSeal"], 3), (["vaultseal"], ["FILTER": "vaultIsSealed"], 3),
        (["Parity", "VaultSeal"], ["FILTER": "Parity|VaultSeal"], 4),
        (["--case", "its pod deleted"], ["CASES": "its pod deleted"], 1),
        (["NodeKill", "--case", "pi3"], ["FILTER": "NodeKill", "CASES": "pi3"], 2),
    ])
    func `the same selection gives the same cases`(
        arguments: [String], variables: [String: String], count: Int
    ) throws {
        let ofRun = try titles(Run.parse(arguments).selection)
        let byMake = try ofMake(variables)
        let names = try byMake.choose(from: checkout.profile(named: "cluster", as: Settings(variables: [:])))
            .names
        let handedOn = variables.merging(["DRILL_OTHERS": names.joined(separator: ";")]) { $1 }
        #expect(ofRun.count == count)
        #expect(try titles(byMake) == ofRun)
        #expect(try titles(Selection(ofTests: Settings(variables: handedOn))) == ofRun)
    }

    @Test(arguments: [
        (["VaultSeel"], ["FILTER": "VaultSeel"]), (["--case", "pi9"], ["CASES": "pi9"]),
        (["VaultSeal", "--case", "pi3"], ["FILTER": "VaultSeal", "CASES": "pi3"]),
        (["VaultSeal", "--stale"], ["FILTER": "VaultSeal", "STALE": "1"]),
    ])
    func `what matches nothing fails`(arguments: [String], variables: [String: String]) throws {
        let selection = try Run.parse(arguments).selection
        #expect(throws: DrillError.self) { try titles(selection) }
        #expect(throws: DrillError.self) { try titles(ofMake(variables)) }
    }

    @Test func `the example's filter chooses each of its drills, and each has a suite`() throws {
        let example = checkout.project(ofProfile: "k3s-longhorn")
        let profile = try example.profile(named: "k3s-longhorn", as: Settings(variables: [:]))
        let selection = try Selection(
            ofMake: Settings(variables: ["FILTER": "Longhorn"]), for: profile, in: example, tests: Self.tests)
        let source = try String(contentsOfFile: "\(checkout.path)/Drills/Longhorn.swift", encoding: .utf8)
        let suites = source.matches(of: /ofLonghorn\("(\w+)"\)/).map { String($0.1) }
        #expect(try selection.choose(from: profile, in: example).names == suites)
        #expect(example.stateFolder == checkout.path)
    }

    @Test func `the example's filter names its profile if another is chosen`() {
        let error = #expect(throws: DrillError.self) { try ofMake(["FILTER": "Longhorn"]) }
        #expect(error?.description.contains("drillctl use k3s-longhorn") == true)
    }

    @Test func `only the example needs KVM`() throws {
        func check(_ profile: String, device: String) throws {
            let settings = Settings(variables: ["DRILL_ROOT": checkout.path, "DRILL_PROFILE": profile])
            try DrillEnvironment(settings: settings).requireKVMForLonghorn(device: device)
        }
        let error = #expect(throws: DrillError.self) { try check("k3s-longhorn", device: "/dev/no-kvm") }
        #expect(error?.description.contains("needs KVM, but this host has no /dev/no-kvm") == true)
        try check("k3s-longhorn", device: "/dev/null")
        try check("cluster", device: "/dev/no-kvm")
    }

    @Test func `only make reads its variables, and nothing stale is no failure`() async throws {
        var program = try Program()
        try program.workThere(with: [
            "RECOVERY_MAP.md": MapTests.header + MapTests.row
        ])
        program.environment = ["STALE": "1"]
        #expect(try await program.run(["explain", "--chosen-by-make"]).out == "VaultSeal\n")

        try program.write(["RECOVERY_MAP.md": MapTests.header])
        #expect(try await program.run(["explain", "--chosen-by-make"]).out == "\n")
        program.environment = ["FILTER": "NoSuchDrill", "CASES": "no such case"]
        let ended = try await program.run(["run", "--stale"])
        #expect(ended.exit == 0 && ended.out == "no drill is stale, so none is run\n", "\(ended)")
    }
}
