import Runbooks
import StrictYAML

/// Drafts the cluster drills that destroy no data, each with the user's runbook section for it if there is one.
///
/// Following such a section in a healthy lab does not show what it is for, so sections are chosen by their titles.
struct ClusterDrills {
    private(set) var drills: [DraftedDrill] = []
    private(set) var notes: [String] = []
    /// The headings that a drill follows one after the other, keyed by the first heading.
    private var sequences: [String: [String]] = [:]
    /// The drills that the manifest has already.
    private let existing: [String]
    private var open: [Runbook.Procedure]
    private let unsealing: Runbook.Procedure?

    private static var sealed: Regex<Substring> { /seal|scell/ }

    /// - Parameter isOpen: Whether a procedure may get a drill of its own.
    init(
        following procedures: [Runbook.Procedure], besides existing: [String],
        isOpen: (Runbook.Procedure) throws -> Bool = { _ in true }
    ) rethrows {
        open = try procedures.filter(isOpen)
        unsealing = procedures.first { $0.title.lowercased().contains(Self.sealed) }
        self.existing = existing
        for one in open { sequences[one.title] = one.sections.map(\.title) }
    }

    /// The lines that the manifest needs under `runbook.sections`, by their keys.
    var sections: [String: String] {
        sequences.filter { $1.count > 1 }.reduce(into: [:]) {
            $0[$1.key] = "\(YAMLText.quoted($1.key)): \(YAMLText.list($1.value))"
        }
    }

    /// - Parameter worker: A node that the cluster can do without; nil if it has only one.
    mutating func addDisasters(worker: String?, usesVault: Bool) {
        if usesVault, !existing.contains("VaultSeal") {
            if let section = take(titled: Self.sealed) {
                add(
                    "VaultSeal", "sealed", following: section, ["inject: {use: vault.seal}"], classes: "vault"
                )
            } else if unsealing == nil {
                noteMissingSection(of: "VaultSeal", titled: "Vault is sealed")
            }
        }
        let outage = take(titled: /power|outage|coupure|courant/)
        // A power cut seals Vault, so such a lab cannot come back by itself.
        if outage != nil || !usesVault {
            addPowerCut(
                "PowerCut", "all machines", of: "all", following: outage,
                unsealing: usesVault ? unsealing : nil)
        } else if !existing.contains("PowerCut") {
            noteMissingSection(of: "PowerCut", titled: "The power was cut")
        }
        if let worker {
            let section = take(titled: /\b(node|worker|machine|n(œ|oe)ud)/)
            addPowerCut("NodeKill", worker, of: worker, following: section)
        }
    }

    private mutating func noteMissingSection(of drill: String, titled example: String) {
        notes.append(
            "not covered: \(drill) needs a section such as \"\(example)\"; next: write it, and run `drillctl init` again"
        )
    }

    private mutating func addPowerCut(
        _ name: String, _ caseName: String, of target: String, following section: Runbook.Procedure?,
        unsealing: Runbook.Procedure? = nil
    ) {
        guard !existing.contains(name) else { return }
        let staysSealed = section?.text.has("unseal") == false
        let inject = "inject: {use: machine.power-cut, target: \(target)}"
        add(
            name, caseName, following: section, then: staysSealed ? unsealing : nil, [inject],
            classes: "kubernetes")
        guard let section else { return }
        let title = YAMLText.quoted(section.title)
        let manual = "manual: {minutes: 2, does: bring-back}"
        let steps = section.sections.flatMap(\.steps)
        guard !steps.contains(where: { $0.manual?.action != nil }) else { return }
        if let step = steps.first(where: { $0.role == .human && $0.block == nil }) {
            let words = YAMLText.quoted(step.item.replacing("[HUMAN] ", with: ""))
            drills[drills.count - 1].stepRules.append("- {prose: \(words), under: \(title), \(manual)}")
        } else if target == "all", let first = section.sections.first(where: { !$0.steps.isEmpty }),
            let block = first.steps[0].blocks.first
        {
            drills[drills.count - 1].stepRules += [
                "# The power comes back before this step.",
                DraftedDrill.manualStep("bring-back", minutes: 2, before: block, in: first),
            ]
        } else {
            // Only its author knows at which step a section expects a single node back.
            notes.append(
                "\"\(section.title)\" has no [HUMAN] step that switches the machine on; name your sentence under "
                    + "`runbook.steps`: {prose: WORDS, under: \(title), \(manual)}")
        }
    }

    private mutating func add(
        _ name: String, _ caseName: String, following section: Runbook.Procedure?,
        then next: Runbook.Procedure? = nil, _ keys: [String], classes: String
    ) {
        // Each commit to an app has the class `gitops`. Nobody has promised a recovery that has no section.
        let ofCommits = section == nil ? "" : ", gitops"
        drills.append(
            .init(
                name: name, section: section?.title ?? Runbook.noSection, caseName: caseName,
                keys: keys, classes: "\(classes)\(ofCommits), recovery"))
        if let section, let next { sequences[section.title]? += next.sections.map(\.title) }
    }

    /// Removes and returns the first unused section whose title matches the pattern.
    private mutating func take(titled pattern: some RegexComponent) -> Runbook.Procedure? {
        open.firstIndex { $0.title.lowercased().contains(pattern) }.map { open.remove(at: $0) }
    }
}

extension Runbook.Procedure {
    fileprivate var text: String { sections.map(\.source).joined().lowercased() }
}
