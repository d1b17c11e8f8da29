import Runbooks
import StrictYAML

/// The stand-ins of a profile, with the fields of its `parity.yml` that the gate needs.
struct StandIns: Sendable {
    /// One part of prod.
    struct Component: Sendable {
        /// How the lab's counterpart relates to prod's part.
        enum Kind: String, CaseIterable { case same, substitution, absence }

        let component: String
        let kind: Kind
        /// What the lab has in its place, as a verdict names it; nil if nothing.
        let standIn: String?
        /// The change classes for which a stand-in counts only if the policy grants it.
        let changeClasses: Set<ChangeClass>
        /// The kinds of fault, as patterns, that no stand-in for it can represent.
        let cannotRepresent: [String]

        init(_ node: YAMLNode) throws(YAMLError) {
            // All keys that a part may have; the gate reads only some of them.
            let fields = try node.mapping(keys: [
                "component", "prod", "kind", "here", "reason", "cannotShow", "changeClasses",
                "cannotRepresent",
            ])
            component = try fields.require("component").string()
            kind = try fields.require("kind").choice("kind", of: Kind.self)
            let here = try? fields["here"]?.anyMapping()
            standIn = here.map { here in
                ["name", "version"].compactMap { try? here[$0]?.string() }.joined(separator: " ")
            }
            changeClasses = Set(try fields["changeClasses"]?.changeClasses() ?? [])
            cannotRepresent = try fields["cannotRepresent"]?.strings() ?? []
        }
    }

    let components: [Component]

    init(_ node: YAMLNode) throws(YAMLError) {
        components = try node.mapping(keys: ["components"]).require("components").list().map(Component.init)
    }

    /// The part with this name; nil if none is declared.
    func component(_ name: String) -> Component? { components.first { $0.component == name } }
}
