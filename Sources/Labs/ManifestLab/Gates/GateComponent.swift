package import DrillEngine
package import FaultsAndProbes
package import StrictYAML

/// A fidelity gate that a manifest names under `gates`.
package protocol GateComponent: Sendable {
    /// What holds if it passes.
    static var summary: String { get }
    /// Whether it also runs in a lab that is not as `parity.yml` declares.
    static var judgesDrift: Bool { get }
    /// Files and folders of the profile that only this gate reads, so that their edits need no new checkpoint.
    var plannedOnly: [String] { get }
    /// The title of the section with which it changes the lab, and which is judged as a change; nil if it has none.
    var changingSection: String? { get }

    init(_ node: YAMLNode, _ components: Components) throws

    /// Records its checks of a healthy lab.
    func check(_ run: CheckRun, of profile: ManifestProfile, in testbed: Testbed) async throws
}

extension GateComponent {
    package static var judgesDrift: Bool { false }
    package var plannedOnly: [String] { [] }
    package var changingSection: String? { nil }
}

extension Components {
    static var gates: [String: any GateComponent.Type] {
        [
            "Parity": Parity.self,
            "Canary": Canary.self,
            "Idempotence": Idempotence.self,
            "Plan": PlanGate.self,
        ]
    }

    func gate(_ entry: YAMLMapping.Entry) throws -> (any GateComponent)? {
        try Self.gates[entry.keyNode.choice("gate", among: Self.gates.keys)]?.init(entry.value, self)
    }
}
