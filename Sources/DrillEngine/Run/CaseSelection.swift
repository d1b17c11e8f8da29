import DrillManifest
public import Evidence
import Foundation
public import Machines
import Runbooks
import StrictYAML

/// Selects drills and cases of a profile by their names.
///
/// A name that matches nothing is an error. It is never skipped.
public enum CaseSelection {
    /// Splits a text such as `one; another` into names; the variable CASES and RECOVERY_MAP.md use this form.
    public static func names(in text: String) -> [String] {
        text.split(separator: ";").map { $0.trimmingCharacters(in: .whitespaces) }.filter { !$0.isEmpty }
    }

    /// Returns the cases of the named drills that match any of the texts.
    ///
    /// An empty list of drills means all drills, and an empty list of texts means all cases. A text matches the
    /// case of that name. If there is no such case, it matches every case whose name contains the text.
    ///
    /// - Throws: `DrillError` for a drill or a text that matches nothing.
    public static func cases(
        of profile: any Profile, drills names: [String], matching texts: [String]
    ) throws -> [DrillCase] {
        let wantedNames = Set(try names.map { name in try profile.drill(named: name).name })
        let drills = profile.drills.filter { wantedNames.isEmpty || wantedNames.contains($0.name) }
        return try cases(among: drills.flatMap(\.cases), matching: texts)
    }

    /// Returns the cases in `all` that match any of the texts.
    ///
    /// The name of a plain case also selects its bad-night variants. A variant such as "started over after step
    /// 2" is selected only by a text that matches no other case.
    static func cases(among all: [DrillCase], matching texts: [String]) throws -> [DrillCase] {
        // These are all cases except the variants that start over after one particular step.
        let usual = all.filter { $0.variant?.afterStep == nil }
        guard !texts.isEmpty else { return usual }
        var chosen: [DrillCase] = []
        for text in texts {
            guard let matchingCases = matches(of: text, among: usual) ?? matches(of: text, among: all) else {
                throw DrillError(
                    "no case matches \"\(text)\"",
                    next: "choose one of these: \(usual.map(\.name).joined(separator: "; "))")
            }
            chosen += matchingCases
        }
        return all.filter(chosen.contains)
    }

    /// Returns the cases whose name is `text`, or else the cases whose name contains `text`; nil if there are none.
    private static func matches(of text: String, among cases: [DrillCase]) -> [DrillCase]? {
        let exact = cases.filter { candidate in candidate.name == text || candidate.plain.name == text }
        if !exact.isEmpty { return exact }
        let partial = cases.filter { candidate in candidate.name.lowercased().contains(text.lowercased()) }
        return partial.isEmpty ? nil : partial
    }

    /// Returns the cases and fidelity gates that the names and texts select; all of them if both lists are empty.
    ///
    /// - Throws: `DrillError` for a name or a text that matches nothing.
    public static func casesAndGates(
        of profile: any Profile, named names: [String], matching texts: [String]
    ) throws -> (cases: [DrillCase], gates: [FidelityGate]) {
        let gateNames = profile.gates.map { $0.name.lowercased() }
        let drillNames = names.filter { !gateNames.contains($0.lowercased()) }
        let wantedNames = names.map { $0.lowercased() }
        let selectsEverything = names.isEmpty && texts.isEmpty
        let gates = profile.gates.filter { gate in
            selectsEverything || wantedNames.contains(gate.name.lowercased())
        }
        let selectsOnlyGates = !names.isEmpty && drillNames.isEmpty
        // `drillNames` is empty here, and `cases(of:drills:matching:)` would take that to mean all drills.
        if selectsOnlyGates { return ([], gates) }
        return (try cases(of: profile, drills: drillNames, matching: texts), gates)
    }

    /// Returns the names of the drills that contain one of the cases listed in a text such as `one; another`.
    ///
    /// If the text is empty, the result names all drills and all fidelity gates.
    ///
    /// - Throws: `DrillError` for a case that no drill has.
    public static func drills(of profile: any Profile, having text: String) throws -> [String] {
        let chosen = try Selection(cases: names(in: text)).choose(from: profile)
        return chosen.names
    }

    /// Finds a drill by its name in any letter case, or throws an error that suggests a similar name.
    static func drill(named name: String, of profile: some Profile) throws -> DrillDefinition {
        guard let drill = profile.drills.first(where: { $0.name.lowercased() == name.lowercased() }) else {
            let names = profile.drills.map(\.name) + profile.gates.map(\.name)
            throw DrillError(
                "no drill is called \(name)",
                lastSeen: NearestName.to(name, among: names).map { nearest in
                    "the most similar name in profile \(profile.name) is \(nearest)"
                },
                next: "name one of \(names.joined(separator: ", "))")
        }
        return drill
    }
}

extension DrillEnvironment {
    /// Returns the evidence entry for a case that must be skipped; nil if the case can run.
    ///
    /// A case is skipped if the provider lacks a capability for it, or if it is a variant that does not apply.
    public func skipping(_ one: DrillCase) -> SkippedCase? {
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

    /// Returns the shell command with which the user can run a case with the QEMU provider.
    private func commandToRunInVMs(_ one: DrillCase) -> String {
        let quoted = one.name.replacing("'", with: #"'\''"#)
        let isVariant = one.variant != nil
        if checkout.isSourceOfThisProgram {
            let command = "make drill PROFILE=\(profile.name) PROVIDER=qemu CASES='\(quoted)'"
            return isVariant ? command + " BAD_NIGHT=1" : command
        }
        let command = "drillctl run \(one.drill) --profile \(profile.name) --provider qemu --case '\(quoted)'"
        return isVariant ? command + " --bad-night" : command
    }
}

extension Provider {
    /// The factor by which the timeouts of a manifest are multiplied.
    ///
    /// VMs get more time, because an emulated VM takes minutes to boot.
    public var slowdown: Int { capabilities.contains(.ownKernel) ? 10 : 1 }
}
