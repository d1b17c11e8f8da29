package import StrictYAML

/// The manifest's settings that decide which bad-night variants one case has.
///
/// The engine and the gate both derive the variants from this, so that they agree.
package struct NightTerms: Sendable, Hashable {
    /// The key of a drill or a case that exempts it from variants.
    package static let key = "skipBadNight"

    /// Why a variant cannot be run.
    package private(set) var obstacles: [NightVariant.Kind: String] = [:]
    /// Why the author leaves a variant out.
    package private(set) var exemptions: [NightVariant.Kind: String] = [:]
    /// The variants that the case's own `skipBadNight` names, not counting its drill's.
    package let ownExemptions: Set<NightVariant.Kind>

    /// The terms of a case that has each variant.
    package init() { ownExemptions = [] }

    /// Reads the entries of a drill and of one of its cases.
    package init(drill: YAMLMapping, case one: YAMLMapping) throws(YAMLError) {
        if one["backup"]?.oneOrMany().isEmpty != false { obstacles[.foundLate] = "the case has no `backup`" }
        if one["realBackups"] != nil {
            obstacles[.struckTwice] = "the section restores production's backup, and not a new one"
        }
        let own = try one[Self.key]?.entries() ?? []
        for entry in try (drill[Self.key]?.entries() ?? []) + own {
            exemptions[try entry.keyNode.choice("variant", of: NightVariant.Kind.self)] = try entry.value
                .reason()
        }
        ownExemptions = Set(own.compactMap { NightVariant.Kind(rawValue: $0.key) })
    }

    /// One variant of each kind, whether or not it is run.
    package func variants(of name: String) -> [NightVariant] {
        NightVariant.Kind.allCases.map { kind in
            NightVariant(
                kind, of: name, obstacle: exemptions[kind].map { "it is exempt: \($0)" } ?? obstacles[kind])
        }
    }
}

extension YAMLNode {
    /// Reads the reason for skipping a check; a single word, such as `true`, is refused.
    package func reason() throws(YAMLError) -> String {
        let text = try string().whitespaceNormalised
        guard text.contains(" ") else { throw error("expected the reason, in a sentence, found `\(text)`") }
        return text
    }
}
