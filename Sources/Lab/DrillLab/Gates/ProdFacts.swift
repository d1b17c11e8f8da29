package import DrillManifest
package import Evidence
import StrictYAML

/// The versions that the operator has found in production, for some of the components of `parity.yml`.
package struct ProdFacts: Sendable {
    private let facts: [(component: String, version: String)]
    /// The file, as messages call it.
    package let file: String
    /// The comment on the file's first line, which says where the facts come from; nil if it has none.
    package let origin: String?

    /// Reads a YAML file that maps components to versions; `name` is what errors call it, by default its path.
    ///
    /// - Throws: `YAMLError` if it has no fact or an empty one, as after a command that failed.
    package init(contentsOf path: String, name: String? = nil) throws {
        let source = try TextFile(path, name: name)
        let text = try source.text()
        let document = try YAMLNode(parsing: text, file: source.name)
        file = source.name
        origin = text.hasPrefix("# ") ? String(text.dropFirst(2).prefix { !$0.isNewline }) : nil
        let entries = document.isNull ? [] : try document.entries()
        guard !entries.isEmpty else {
            throw document.error("this file lists no versions; write `component: version` on each line")
        }
        facts = try entries.map { entry in
            let version = entry.value.isNull ? "" : try entry.value.string()
            guard !version.isEmpty else { throw entry.value.error("give its version, or leave it out") }
            return (entry.key, version)
        }
    }

    /// A check for each fact: it holds if the lab has the same, or `parity.yml` declares exactly this difference.
    package func checks(against declared: ParityManifest, observed: [ParityObservation]) -> [Verdict.Check] {
        facts.map { name, version in
            func check(_ holds: Bool, _ words: String) -> Verdict.Check {
                Verdict.Check(name: "\(name) in prod", holds: holds, seen: "\(version): \(words)")
            }
            guard let component = declared.components.first(where: { $0.component == name }) else {
                let nearest = NearestName.to(name, among: declared.components.map(\.component))
                return check(
                    false,
                    "parity.yml has no such component\(nearest.map { "; did you mean `\($0)`?" } ?? "")")
            }
            if component.kind == .absence { return check(true, "declared as absent from the lab") }
            let here = observed.first { $0.component == name }?.observed ?? "nothing"
            if here == version { return check(true, "as in the lab") }
            guard component.kind == .substitution else {
                return check(false, "declared as the same, but the lab has \(here)")
            }
            guard let expected = component.here?.prodVersion else {
                return check(false, "the lab has \(here), and no `prodVersion` declares the difference")
            }
            return expected == version
                ? check(true, "a declared difference from the lab's \(here)")
                : check(
                    false, "`prodVersion` is \(expected)\(Self.difference(of: version, from: expected))")
        }
    }

    /// Whether a fact is about a component that the lab has.
    package func comparesAny(of observed: [ParityObservation]) -> Bool {
        observed.contains { one in one.observed != nil && facts.contains { $0.component == one.component } }
    }

    /// The components that are observed in the lab, and of which the file says nothing.
    package func missing(from observed: [ParityObservation]) -> [String] {
        observed.filter { $0.observed != nil }.map(\.component)
            .filter { name in !facts.contains { $0.component == name } }
    }
}

extension ProdFacts {
    /// How two comma-separated lists differ, as ` (missing: a; undeclared: b)`; empty if neither text is a list.
    package static func difference(of seen: String, from expected: String) -> String {
        let has = seen.split(separator: ", ")
        let wanted = expected.split(separator: ", ")
        guard has.count > 1 || wanted.count > 1 else { return "" }
        let parts = [
            ("missing", wanted.filter { !has.contains($0) }),
            ("undeclared", has.filter { !wanted.contains($0) }),
        ].filter { !$1.isEmpty }.map { "\($0): \($1.joined(separator: ", "))" }
        return parts.isEmpty ? "" : " (\(parts.joined(separator: "; ")))"
    }
}
