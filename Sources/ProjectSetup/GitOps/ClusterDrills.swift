import DrillComponents
import Runbooks

/// A drill for each disaster that can strike a cluster, with the user's section for it if he has one.
struct ClusterDrills {
    private(set) var drills: [FirstDrills.Drill] = []
    private(set) var notes: [String] = []
    /// The headings of each drill that follows several.
    private(set) var sequences: [(drill: String, headings: [String])] = []
    /// The entries of `runbook.steps` that say what a person does.
    private(set) var rules: [String] = []

    private let tried: TriedCluster
    private var open: [Runbook.Procedure]
    /// The rows that the map has for drills that the manifest lacks; their names and budgets are kept.
    private let rows: [RecoveryMap.Row]
    private var unsealing: Runbook.Procedure?

    /// Drafts them.
    ///
    /// - Parameter worker: A node that the cluster can do without; nil if it has only one.
    init(
        for tried: TriedCluster, worker: String?, usesVault: Bool, procedures: [Runbook.Procedure],
        rows: [RecoveryMap.Row]
    ) {
        (self.tried, open, self.rows) = (tried, procedures, rows)
        if usesVault {
            unsealing = take(titled: /seal|scell/)
            add("VaultSeal", "sealed", following: unsealing, ["inject: {use: vault.seal}"], classes: "vault")
        }
        addPowerCut(
            "PowerCut", "all machines", of: "all", following: take(titled: /power|outage|coupure|courant/))
        if let worker {
            let section = take(titled: /\b(node|worker|machine|n(œ|oe)ud)/)
            addPowerCut("NodeKill", worker, of: worker, following: section)
        }
        notes += tried.data.filter { tried.backups[$0.name] == nil }.map {
            "no backup was found for \($0.label)"
        }
        addClaimLoss()
        addDatabaseDrop()
    }

    private mutating func addPowerCut(
        _ usual: String, _ caseName: String, of target: String, following section: Runbook.Procedure?
    ) {
        let sealsVault = target == "all" && section?.text.has("unseal") == false
        let inject = "inject: {use: machine.power-cut, target: \(target)}"
        add(
            usual, caseName, following: section, then: sealsVault ? unsealing : nil, [inject],
            classes: "kubernetes",
            needsSection: target == "all" && drills.contains { $0.classes.has("vault") })
        guard let section else { return }
        let title = ProjectDraft.quoted(section.title)
        let manual = "manual: {minutes: 2, does: bring-back}"
        if let step = section.sections.flatMap(\.steps).first(where: { $0.role == .human && $0.block == nil })
        {
            let words = ProjectDraft.quoted(step.item.replacing("[HUMAN] ", with: ""))
            rules.append("{prose: \(words), under: \(title), \(manual)}")
        } else {
            notes.append(
                "\"\(section.title)\" has no [HUMAN] step that switches the machine on; name your sentence under "
                    + "`runbook.steps`: {prose: WORDS, under: \(title), \(manual)}")
        }
    }

    private mutating func addClaimLoss() {
        let section = take(titled: /claim|pvc|volume|longhorn/)
        let inClaims = tried.data.filter { tried.claims[$0.name]?.isEmpty == false }
        guard let first = likeliest(of: inClaims, for: section) else { return }
        let hit = inClaims.filter { $0.namespace == first.namespace && isBackedUp($0) == isBackedUp(first) }
        let claims = hit.flatMap { tried.claims[$0.name] ?? [] }.distinct
        addLoss(
            "ClaimLoss", "claims deleted", of: hit,
            by: "{use: claim.delete, claim: \(ProjectDraft.list(claims))}",
            following: section, classes: "storage")
    }

    private mutating func addDatabaseDrop() {
        let section = take(titled: /database|table|postgres|mysql|mariadb|base de/)
        let databases = tried.data.filter { [.postgres, .mariadb].contains($0.store.kind) }
        guard let data = likeliest(of: databases, for: section) else { return }
        // A section that makes no database is for the loss of its tables.
        let isWhole =
            section?.text.has(anyOf: ["create database", "createdb", "--create", "dumpall"]) != false
        addLoss(
            "DatabaseDrop", isWhole ? "database dropped" : "tables dropped", of: [data],
            by: isWhole ? data.drop : data.deletion, following: section, classes: "postgres")
    }

    /// One that the section names, and that has a backup, if there is such a one.
    private func likeliest(of data: [FoundData], for section: Runbook.Procedure?) -> FoundData? {
        func rank(_ one: FoundData) -> Int {
            (section?.text.has(anyOf: [one.name, one.namespace]) == true ? 0 : 2) + (isBackedUp(one) ? 0 : 1)
        }
        return data.min { rank($0) < rank($1) }
    }

    private func isBackedUp(_ data: FoundData) -> Bool { tried.backups[data.name] != nil }

    private mutating func addLoss(
        _ usual: String, _ caseName: String, of data: [FoundData], by fault: String,
        following section: Runbook.Procedure?, classes: String
    ) {
        let jobs = data.compactMap { tried.backups[$0.name] }.distinct.map {
            "{use: cronjob.run, cronJob: \($0)}"
        }
        guard !jobs.isEmpty else {
            return add(usual, caseName, following: section, ["inject: \(fault)"], classes: classes)
        }
        let keys = [
            "backup: \(jobs.count == 1 ? jobs[0] : "[\(jobs.joined(separator: ", "))]")", "inject: \(fault)",
            "allowedLoss: \(ProjectDraft.list(data.map(\.name)))",
        ]
        add(usual, caseName, following: section, keys, classes: classes)
        drills[drills.count - 1].lossBudget = "24 h"
    }

    private mutating func add(
        _ usual: String, _ caseName: String, following section: Runbook.Procedure?,
        then next: Runbook.Procedure? = nil, _ keys: [String], classes: String, needsSection: Bool = true
    ) {
        let row = rows.first { $0.section == section?.title && $0.cases.count == 1 }
        let name = row?.drill ?? (rows.map(\.drill).contains(usual) ? "\(usual)2" : usual)
        drills.append(
            .init(
                name: name, section: section?.title ?? Runbook.noSection, caseName: row?.cases[0] ?? caseName,
                keys: keys, classes: "\(classes), gitops, recovery"))
        let headings = ((section?.sections ?? []) + (next?.sections ?? [])).map(\.title)
        if headings.count > 1 { sequences.append((name, headings)) }
        if section == nil, needsSection {
            notes.append("\(name) will fail until you write its section, and name that in RECOVERY_MAP.md")
        }
    }

    /// The first section with such a title that no drill has taken.
    private mutating func take(titled pattern: some RegexComponent) -> Runbook.Procedure? {
        open.firstIndex { $0.title.lowercased().contains(pattern) }.map { open.remove(at: $0) }
    }
}

extension Runbook.Procedure {
    fileprivate var text: String { sections.map(\.source).joined().lowercased() }
}
