package import StrictYAML

/// What a manifest says that bears on the bad night of one case.
///
/// The engine and the gate both derive the variants from this, so that they agree on which there are.
package struct NightTerms: Sendable, Hashable {
    /// The key of a drill or a case that exempts it from variants.
    package static let key = "skipBadNight"

    private var obstacles: [NightVariant.Kind: String] = [:]

    /// Reads the entries of a drill and of one of its cases.
    package init(drill: YAMLMapping, case one: YAMLMapping) throws(YAMLError) {
        if one["backup"]?.oneOrMany().isEmpty != false { obstacles[.foundLate] = "the case has no `backup`" }
        if one["realBackups"] != nil {
            obstacles[.struckTwice] = "the section restores production's backup, and not a new one"
        }
        for entry in try (drill[Self.key]?.entries() ?? []) + (one[Self.key]?.entries() ?? []) {
            let kind = try entry.keyNode.choice("variant", of: NightVariant.Kind.self)
            obstacles[kind] = "it is exempt: \(try entry.value.reason())"
        }
    }

    /// The variants of the case, with one of each kind that is not run.
    package func variants(of name: String, following section: Section) -> [NightVariant] {
        NightVariant.Kind.allCases.flatMap { kind -> [NightVariant] in
            var variant = NightVariant(kind, of: name, obstacle: obstacles[kind])
            guard kind == .startedOver, variant.obstacle == nil else { return [variant] }
            let variants = section.interruptions.map { place in
                var one = variant
                one.interruption = place
                return one
            }
            variant.obstacle = "the section has fewer than two steps that change something"
            return variants.isEmpty ? [variant] : variants
        }
    }
}

extension YAMLNode {
    /// A text that says why a check is left out; one word, such as `true`, does not.
    package func reason() throws(YAMLError) -> String {
        let text = try string().whitespaceNormalised
        guard text.contains(" ") else { throw error("expected the reason, in a sentence, found `\(text)`") }
        return text
    }
}
