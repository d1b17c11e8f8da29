package import Runbooks
package import StrictYAML

/// A profile's `parity.yml`: the parts of production, and what the lab has in place of each.
///
/// A substitution or an absence is declared with its reason and with what it cannot show. Undeclared drift makes a
/// case unproven.
package struct ParityManifest: Sendable {
    /// One part of prod and its counterpart here.
    package struct Component: Sendable {
        /// How the counterpart relates to prod's part.
        package enum Kind: String, Sendable, CaseIterable {
            /// The same software in the same place.
            case same
            /// Other software in its place.
            case substitution
            /// Nothing in its place.
            case absence
        }

        /// The counterpart in the lab, and the command that prints its version in a guest.
        package struct Counterpart: Sendable {
            package let name: String
            /// The version that the profile declares.
            package let version: String
            /// The version declared for production, if it differs.
            package let prodVersion: String?
            /// A shell command, run as root in a guest, that prints the version.
            package let observe: String?
            /// The machines on which `observe` runs; nil for all.
            package let on: [String]?
        }

        /// The part's name in prod.
        package let component: String
        /// What prod has.
        package let prod: String
        /// How the counterpart relates to production's part.
        package let kind: Kind
        package let here: Counterpart?
        /// Why the counterpart differs from production's part.
        package let reason: String?
        /// What a drill with the counterpart cannot show.
        package let cannotShow: [String]?
        /// Patterns for the Kubernetes objects and fields that the counterpart ignores, keyed by a description.
        package let ignores: [String: [String]]
        /// The change classes for which a stand-in counts only if the gate's policy grants it.
        package let changeClasses: Set<ChangeClass>
        /// Patterns for the kinds of fault that no stand-in for this part can represent.
        package let cannotRepresent: [String]

        /// The counterpart's name and version, as a verdict shows them; nil if there is no counterpart.
        package var standIn: String? { here.map { "\($0.name) \($0.version)" } }
    }

    /// The parts, in the manifest's order.
    package let components: [Component]

    /// The part with this name; nil if none is declared.
    package func component(_ name: String) -> Component? { components.first { $0.component == name } }
}

extension ParityManifest {
    /// Reads the file for a drill, which ignores unknown keys and what only the gate reads.
    ///
    /// - Parameter architecture: The machines' `uname -m`, which `{arch}` in a version stands for.
    package init(contentsOf path: String, architecture: String? = nil) throws {
        components = try YAMLNode(contentsOf: path).anyMapping().require("components").list().map {
            try Component($0.anyMapping(), architecture: architecture, isForGate: false)
        }
    }

    /// Reads the file for the gate, which refuses unknown keys: a misspelt `changeClasses` would let a change through.
    package init(forGate node: YAMLNode) throws(YAMLError) {
        let keys = [
            "component", "prod", "kind", "here", "reason", "cannotShow", "ignores", "changeClasses",
            "cannotRepresent",
        ]
        components = try node.mapping(keys: ["components"]).require("components").list().map {
            part throws(YAMLError) in
            try Component(part.mapping(keys: keys), architecture: nil, isForGate: true)
        }
    }
}

extension ParityManifest.Component {
    fileprivate init(_ keys: YAMLMapping, architecture: String?, isForGate: Bool) throws(YAMLError) {
        component = try keys.require("component").string()
        kind = try keys.require("kind").choice("kind", of: Kind.self)
        prod = try keys.require("prod").string()
        here = try keys["here"].map { node throws(YAMLError) in
            let keys = try node.anyMapping()
            return try Counterpart(
                name: keys.require("name").string(),
                version: keys.require("version").string().replacing("{arch}", with: architecture ?? "{arch}"),
                prodVersion: keys["prodVersion"]?.string(), observe: keys["observe"]?.string(),
                on: keys["on"]?.strings())
        }
        reason = try keys["reason"]?.string()
        cannotShow = try keys["cannotShow"]?.strings()
        ignores = try Dictionary(
            uniqueKeysWithValues: (keys["ignores"]?.entries() ?? []).map { entry throws(YAMLError) in
                (entry.key, try entry.value.strings())
            })
        changeClasses = try isForGate ? Set(keys["changeClasses"]?.changeClasses() ?? []) : []
        cannotRepresent = try isForGate ? keys["cannotRepresent"]?.strings() ?? [] : []
    }
}

extension YAMLNode {
    /// A list of change classes.
    package func changeClasses() throws(YAMLError) -> [ChangeClass] {
        try list().map { item throws(YAMLError) in try item.choice("change class", of: ChangeClass.self) }
    }
}
