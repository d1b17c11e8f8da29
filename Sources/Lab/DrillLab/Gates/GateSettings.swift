import DrillManifest
import FaultsAndProbes
import StrictYAML

/// An entry of a manifest's `gates`, decoded; the engine runs it as a fidelity gate.
package enum GateSettings: Sendable {
    /// Has production's facts, if the manifest names them.
    case parity(ProdFacts?)
    case canary(Canary)
    case idempotence
    case plan(PlanGate)

    init(_ entry: YAMLMapping.Entry, _ components: Components) throws {
        let name = try entry.keyNode.choice("gate", among: ["Parity", "Canary", "Idempotence", "Plan"])
        try self.init(name, entry.value, components)
    }

    init(_ name: String, _ node: YAMLNode, _ components: Components) throws {
        switch name {
        case "Parity":
            let path = try node.mapping(keys: ["prod"])["prod"].map { try components.files.path($0) }
            self = .parity(
                try path.map { try ProdFacts(contentsOf: "\(components.files.folder)/\($0)", name: $0) })
        case "Canary": self = .canary(try Canary(node, components))
        case "Plan": self = .plan(try PlanGate(node, components))
        default:
            _ = try node.mapping(keys: [])
            self = .idempotence
        }
    }
}

extension Profile {
    /// Its gate `Plan`; nil if it has none.
    package var planGate: PlanGate? {
        for case .plan(let gate) in gateSettings { return gate }
        return nil
    }

    /// The facts of production that its gate `Parity` names.
    package var prodFacts: ProdFacts? {
        for case .parity(let facts) in gateSettings { return facts }
        return nil
    }

    /// The files and folders that only the gate `Plan` reads, so that their edits need no new checkpoint.
    package var plannedOnly: [String] { planGate?.plannedOnly ?? [] }
}
