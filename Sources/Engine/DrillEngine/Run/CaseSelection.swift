package import DrillLab
import DrillManifest
package import Evidence
import Foundation
import Machines
import Runbooks
import StrictYAML

/// Selects drills and cases of a profile by their names.
///
/// A name that matches nothing is an error. It is never skipped.
package enum CaseSelection {
    /// Splits a text such as `one; another` into names; the variable CASES and RECOVERY_MAP.md use this form.
    package static func names(in text: String) -> [String] {
        text.split(separator: ";").map { $0.trimmingCharacters(in: .whitespaces) }.filter { !$0.isEmpty }
    }

    /// Returns the cases of the named drills that match any of the texts.
    ///
    /// An empty list of drills means all drills, and an empty list of texts means all cases. A text matches the
    /// case of that name. If there is no such case, it matches every case whose name contains the text.
    ///
    /// - Throws: `DrillError` for a drill or a text that matches nothing.
    package static func cases(
        of profile: Profile, drills names: [String], matching texts: [String]
    ) throws -> [DrillCase] {
        let wantedNames = Set(try names.map { name in try profile.drill(named: name).name })
        let drills = profile.drills.filter { wantedNames.isEmpty || wantedNames.contains($0.name) }
        return try cases(among: drills.flatMap(\.cases), matching: texts)
    }

    /// Returns the cases in `all` that match any of the texts; no texts means all cases.
    ///
    /// Variants such as "started over after step 2" are left out, unless a text matches nothing else.
    ///
    /// - Throws: `DrillError` for a text that matches nothing.
    static func cases(among all: [DrillCase], matching texts: [String]) throws -> [DrillCase] {
        let usualCases = all.filter { $0.variant?.afterStep == nil }
        guard !texts.isEmpty else { return usualCases }
        var chosen: [DrillCase] = []
        for text in texts {
            let matchingCases = matches(of: text, among: usualCases) ?? matches(of: text, among: all)
            guard let matchingCases else {
                throw DrillError(
                    "no case matches \"\(text)\"",
                    next: "choose one of these: \(usualCases.map(\.name).joined(separator: "; "))")
            }
            chosen += matchingCases
        }
        return all.filter(chosen.contains)
    }

    /// Returns the cases whose name is `text`, or else the cases whose name contains `text`; nil if there are none.
    ///
    /// The exact name of a case also matches the bad-night variants of that case.
    private static func matches(of text: String, among cases: [DrillCase]) -> [DrillCase]? {
        let exact = cases.filter { candidate in candidate.name == text || candidate.plain.name == text }
        if !exact.isEmpty { return exact }
        let partial = cases.filter { candidate in candidate.name.lowercased().contains(text.lowercased()) }
        return partial.isEmpty ? nil : partial
    }

    /// Returns the selected cases and fidelity gates; all of them if `names` and `texts` are both empty.
    ///
    /// - Parameters:
    ///   - names: The names of drills and of fidelity gates, in any letter case.
    ///   - texts: The names of cases, or parts of such names.
    /// - Throws: `DrillError` for a name or a text that matches nothing.
    package static func casesAndGates(
        of profile: Profile, named names: [String], matching texts: [String]
    ) throws -> (cases: [DrillCase], gates: [FidelityGate]) {
        let selectsEverything = names.isEmpty && texts.isEmpty
        let selectedGates = selectsEverything ? profile.gates : gates(of: profile, named: names)
        let gateNames = profile.gates.map { $0.name.lowercased() }
        let drillNames = names.filter { !gateNames.contains($0.lowercased()) }
        let namesOnlyGates = !names.isEmpty && drillNames.isEmpty
        let selectedCases = namesOnlyGates ? [] : try cases(of: profile, drills: drillNames, matching: texts)
        return (selectedCases, selectedGates)
    }

    private static func gates(of profile: Profile, named names: [String]) -> [FidelityGate] {
        let wantedNames = names.map { $0.lowercased() }
        return profile.gates.filter { gate in wantedNames.contains(gate.name.lowercased()) }
    }

    /// Returns the names of the drills that have the cases in `text`, a list such as `pod deleted; node lost`.
    ///
    /// For an empty `text`, the result names all drills and all fidelity gates.
    ///
    /// - Throws: `DrillError` for a case that no drill has.
    package static func drills(of profile: Profile, having text: String) throws -> [String] {
        let chosen = try Selection(cases: names(in: text)).choose(from: profile)
        return chosen.names
    }

}

extension DrillEnvironment {
    /// Returns the evidence entry for a case that must be skipped; nil if the case can run.
    ///
    /// A case is skipped if the provider lacks a capability for it, or if it is a bad-night variant that cannot run.
    package func skipping(_ one: DrillCase) -> SkippedCase? {
        if let variant = one.variant, let obstacle = variant.obstacle {
            var skipped = SkippedCase(drill: one.drill, case: one.name, missingCapabilities: [], command: "")
            skipped.badNight = Verdict.BadNight(variant)
            skipped.reason = obstacle
            return skipped
        }
        let missing = one.missing(from: provider)
        guard !missing.isEmpty else { return nil }
        return SkippedCase(
            drill: one.drill, case: one.name, missingCapabilities: missing, command: commandToRunInVMs(one))
    }

    private func commandToRunInVMs(_ one: DrillCase) -> String {
        let quoted = one.name.replacing("'", with: #"'\''"#)
        let isVariant = one.variant != nil
        return checkout.advice(
            "run \(one.drill) --profile \(profile.name) --provider qemu --case '\(quoted)'"
                + (isVariant ? " --bad-night" : ""),
            inClone: "drill PROFILE=\(profile.name) PROVIDER=qemu CASES='\(quoted)'"
                + (isVariant ? " BAD_NIGHT=1" : ""))
    }
}

extension Profile {
    /// Returns the drill with this name, in any letter case.
    ///
    /// - Throws: `DrillError` if there is no such drill. The error lists all names, and may suggest a similar one.
    package func drill(named wanted: String) throws -> DrillDefinition {
        guard let drill = drills.first(where: { $0.name.lowercased() == wanted.lowercased() }) else {
            let names = drills.map(\.name) + gates.map(\.name)
            throw DrillError(
                "no drill is called \(wanted)",
                lastSeen: NearestName.to(wanted, among: names).map { nearest in
                    "the most similar name in profile \(name) is \(nearest)"
                },
                next: "name one of \(names.joined(separator: ", "))")
        }
        return drill
    }
}
