import DrillManifest
public import Evidence
import Foundation
public import Machines
import Runbooks
import StrictYAML

/// Chooses among a profile's drills and cases by name; a name that matches nothing is an error, never skipped.
public enum CaseSelection {
    /// The names in a text like `one; another`, as CASES and RECOVERY_MAP.md write them.
    public static func names(in text: String) -> [String] {
        text.split(separator: ";").map { $0.trimmingCharacters(in: .whitespaces) }.filter { !$0.isEmpty }
    }

    /// Returns the cases of the named drills that match any of the texts; an empty list does not restrict the result.
    ///
    /// A text matches the case of that name or, if there is none, every case whose name contains it.
    ///
    /// - Throws: `DrillError` for a drill or a text that matches nothing.
    public static func cases(
        of profile: any Profile, drills names: [String], matching texts: [String]
    ) throws -> [DrillCase] {
        let named = Set(try names.map { try profile.drill(named: $0).name })
        let all = profile.drills.filter { named.isEmpty || named.contains($0.name) }.flatMap(\.cases)
        return try cases(among: all, matching: texts)
    }

    /// Returns the cases in `all` that match any of the texts; the name of a plain case also selects its variants.
    ///
    /// A variant with a single break is chosen only by a text that matches nothing else.
    static func cases(among all: [DrillCase], matching texts: [String]) throws -> [DrillCase] {
        let usual = all.filter { $0.variant?.afterStep == nil }
        guard !texts.isEmpty else { return usual }
        let chosen = try texts.flatMap { text in
            let matches = [usual, all].flatMap { cases in
                let exact = cases.filter { one in one.name == text || one.plain.name == text }
                let partial = cases.filter { one in one.name.lowercased().contains(text.lowercased()) }
                return [exact, partial]
            }
            guard let found = matches.first(where: { !$0.isEmpty }) else {
                throw DrillError(
                    "no case matches \"\(text)\"",
                    next: "choose one of these: \(usual.map(\.name).joined(separator: "; "))")
            }
            return found
        }
        return all.filter(chosen.contains)
    }

    /// Returns the cases and fidelity gates that the names and texts select; all of them if both lists are empty.
    ///
    /// - Throws: `DrillError` for a name or a text that matches nothing.
    public static func casesAndGates(
        of profile: any Profile, named names: [String], matching texts: [String]
    ) throws -> (cases: [DrillCase], gates: [FidelityGate]) {
        func means(_ name: String, _ gate: FidelityGate) -> Bool {
            name.lowercased() == gate.name.lowercased()
        }
        let drills = names.filter { name in !profile.gates.contains { gate in means(name, gate) } }
        let gates = profile.gates.filter { gate in
            names.isEmpty ? texts.isEmpty : names.contains { name in means(name, gate) }
        }
        guard names.isEmpty || !drills.isEmpty else { return ([], gates) }
        return (try cases(of: profile, drills: drills, matching: texts), gates)
    }

    /// The names of the drills that have one of the cases in a text like `one; another`.
    ///
    /// If it names none, these are all drills and all fidelity gates.
    ///
    /// - Throws: `DrillError` for a case that no drill has.
    public static func drills(of profile: any Profile, having text: String) throws -> [String] {
        let chosen = try Selection(cases: names(in: text)).choose(from: profile)
        return chosen.names
    }

    static func drill(named name: String, of profile: some Profile) throws -> DrillDefinition {
        guard let found = profile.drills.first(where: { $0.name.lowercased() == name.lowercased() }) else {
            let names = profile.drills.map(\.name) + profile.gates.map(\.name)
            throw DrillError(
                "no drill is called \(name)",
                lastSeen: NearestName.to(name, among: names).map { nearest in
                    "the most similar name in profile \(profile.name) is \(nearest)"
                },
                next: "name one of \(names.joined(separator: ", "))")
        }
        return found
    }
}

extension DrillEnvironment {
    /// Returns the entry for a skipped case if the provider cannot run it or its variant does not apply; otherwise nil.
    public func skipping(_ one: DrillCase) -> SkippedCase? {
        if let variant = one.variant, let obstacle = variant.obstacle {
            var skipped = SkippedCase(drill: one.drill, case: one.name, missingCapabilities: [], command: "")
            skipped.badNight = Verdict.BadNight(variant)
            skipped.reason = obstacle
            return skipped
        }
        let missing = one.missing(from: provider)
        guard !missing.isEmpty else { return nil }
        let quoted = one.name.replacing("'", with: #"'\''"#)
        return SkippedCase(
            drill: one.drill, case: one.name, missingCapabilities: missing,
            command: checkout.isSourceOfThisProgram
                ? "make drill PROFILE=\(profile.name) PROVIDER=qemu CASES='\(quoted)'"
                    + (one.variant == nil ? "" : " BAD_NIGHT=1")
                : "drillctl run \(one.drill) --profile \(profile.name) --provider qemu --case '\(quoted)'"
                    + (one.variant == nil ? "" : " --bad-night"))
    }
}

extension Provider {
    /// The factor by which a manifest's timeouts are stretched: VMs may be emulated, and then take minutes to boot.
    public var slowdown: Int { capabilities.contains(.ownKernel) ? 10 : 1 }
}
