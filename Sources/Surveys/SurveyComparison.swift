/// Compares two surveys to find the lab's losses, and the state of each item that a case hit.
package struct SurveyComparison: Sendable {
    /// The items that differ from the first survey, the most important first.
    package private(set) var differences: [ItemFinding] = []
    /// The items that were hit and could not be checked.
    package private(set) var unseen: [ItemFinding] = []
    /// The findings that the case allows with `mayDiffer`.
    package private(set) var declared: [ItemFinding] = []
    /// The logs, caches, backups and data of an `emptyDir` that are gone, and do not fail the case.
    package private(set) var tolerated: [ItemFinding] = []
    /// The losses that do not fail the case, because they also happen in a quiet run.
    package private(set) var excused: [ItemFinding] = []
    /// A sentence for each place where changed rows have passed only by their number.
    package private(set) var allowances: [String] = []
    /// Whether the section's requests have changed more than a few cells, and so explain nothing.
    package private(set) var isHarmedByRequests = false
    /// The ids of the items that differ, and that the case was seen to touch.
    private var touched: Set<String> = []
    /// The ids of the files and folders that the fault has destroyed.
    private(set) var destroyed: Set<String> = []
    /// Why the recovery may not survive a boot; nil if only the data of servers and volumes has changed.
    package var reasonToRestart: String? { changeOnAMachine ?? changedSetting }
    private var changeOnAMachine: String?, changedSetting: String?
    /// The items that the survey could not check, but that a `baseline` command checks.
    private(set) var checked: [ItemFinding] = []
    /// The items that were hit and are restored.
    private(set) var back: [LabSurvey.Item] = []
    /// The files that are as they were, but for their time.
    private(set) var retimed: [LabSurvey.Item] = []
    /// The items that change by themselves, and were compared only in part or not at all.
    package private(set) var churning: [String] = []
    /// The items of which only the count or the size was compared.
    package private(set) var onlyCounted: [String] = []
    /// Descriptions of the things that one of the two surveys could not read.
    package let unread: [String]
    /// How many were compared, by the noun for them, such as `table` or `row`.
    package private(set) var compared: [String: Int] = [:]
    /// The databases and volumes that were hit, if none of them had a row or a file.
    package private(set) var emptyData: [String] = []
    /// The entries of `mayDiffer` that have allowed something.
    package private(set) var usedDeclarations: Set<String> = []
    /// The entries that name files which a dump now answers for, by the label of its server.
    package private(set) var outdatedDeclarations: [String: [String]] = [:]
    /// The programs that could not be dumped before the fault.
    let failedDumps: [LabSurvey.Unread]
    /// The labels of those servers of which such entries name every file that was hit, so that their data may be lost.
    private var declaredServers: Set<String> = []
    /// The items that were read before and could not be read now, so that they may be lost.
    private var unreadable: [LabSurvey.Item] = []
    /// The ids of the servers and databases whose data was not meant to outlast a pod that has ended.
    private var ephemeral: Set<String> = []
    private let allowed: Declarations
    private let baselines: Declarations
    private let churn: Churn

    /// Compares two surveys.
    ///
    /// - Parameters:
    ///   - patterns: The labels of what may differ, with `*` for any text.
    ///   - baselines: The names of the `baseline` commands; one that is a label checks that item.
    package init(
        from before: LabSurvey, to after: LabSurvey, churn: Churn = Churn(), allowing patterns: [String] = [],
        baselines: [String] = [], history: CaseHistory = CaseHistory()
    ) {
        allowed = Declarations(patterns: patterns)
        self.baselines = Declarations(patterns: baselines)
        self.churn = churn
        unread = Set((before.unread + after.unread).map(\.description)).sorted()
        failedDumps = before.unread.filter { $0.paths != nil }
        let then = before.itemsByID
        let now = after.itemsByID
        let impact = Impact(of: history, from: then, to: now, churn: churn)
        ephemeral = impact.endedWithTheirPods
        let stopped = Set(before.items(.machine).filter { now[$0.id] == nil }.map(\.place))
        let newContents = impact.newContents
        let byKind = Dictionary(grouping: before.items, by: \.kind)
        findOutdatedDeclarations(in: before, impact)
        // A server comes before its files, which are back if it is.
        for old in LabSurvey.Kind.allCases.flatMap({ byKind[$0] ?? [] }) {
            // What is gone with its machine, its database or its folder is reported once, as that.
            guard old.looksLike == nil, old.kind == .machine || !stopped.contains(old.place),
                old.parentID.map({ now[$0] != nil || then[$0]?.looksLike != nil }) != false
            else { continue }
            if impact.excuses(old) {
                churning.append(old.id)
            } else if churn.isPassing(old) || churn.boot.excuses(old) && impact.hasBooted(under: old) {
                churning.append(old.id)
                if now[old.id] == nil, !impact.isGoneWithItsFolder(old) {
                    excuse(ItemChange(missing: old), of: old, impact)
                }
            } else if old.isWhole, let server = old.server, then[server] != nil {
                compare(ofServer: old, with: now[old.id], isRead: now[server] != nil, impact)
            } else if let new = now[old.id] {
                compare(old, with: new, impact)
            } else if after.mayLack(old, unlike: before) {
                if !allows(old) { unreadable.append(old) }
            } else if let parent = old.parentID.flatMap({ now[$0] }), parent.count != nil,
                then[parent.id]?.count == nil,
                !old.isWhole
            {
                // The folder has grown too large for its files to be named.
                if !unseen.contains(where: { $0.item == parent }) {
                    add(ItemFinding(item: parent, doubt: .onlyCounted))
                }
            } else if !impact.isGoneWithItsFolder(old) {
                // A mail queue names each message after its inode, and so renames it after a restore.
                let isRenamed =
                    old.facts["content"] != nil && newContents.contains([old.family, old.facts["content"]])
                add(
                    isRenamed
                        ? ItemFinding(item: old, doubt: .renamed)
                        : ItemFinding(item: old, changes: [ItemChange(missing: old)]))
            }
        }
        churning += before.items.filter { $0.about["managed"] != nil }.map(\.id)
        for (finding, fails) in impact.lostCachesAndBackups {
            if fails || allowed.cover(finding.item) { add(finding) } else { tolerated.append(finding) }
        }
        changeOnAMachine = unread.first.map { "this was not read: \($0)" } ?? impact.changeOnAMachine
        changedSetting = impact.changedSetting()
        for finding in impact.maskedFolders { add(finding) }
        findSecondPrimaries(from: before, to: after)
        findChangedPackageFiles(in: after, history)
        findUnreadFiles(in: before)
        findEmptyData(in: before, impact)
        weighDifferences(in: before)
        describeDifferences(from: before, to: after, now: now)
        destroyed = Set(then.filter { impact.wasDestroyed($1, id: $0) }.keys)
        differences = differences.mostTellingFirst
        unseen = unseen.mostTellingFirst
        touched = history.afterFault.changedPackageFiles.union(
            differences.map(\.item).filter(impact.isSurelyHit).map(\.id))
    }

    /// Compares the lab before a change with the lab after it, by the same rules, but only in what must stay.
    package init(of kept: KeptData, churn: Churn, allowing patterns: [String]) {
        self.init(from: kept.before, to: kept.after, churn: churn, allowing: patterns)
        for index in differences.indices { differences[index].changes.removeAll { $0.aspect == .repeats } }
        tolerated += differences.filter(\.isOfSchemaVersion)
        differences.removeAll { $0.changes.isEmpty || $0.isOfSchemaVersion }
        for finding in kept.findings { add(finding) }
        differences = differences.mostTellingFirst
        changeOnAMachine = unread.first.map { "this was not read: \($0)" } ?? kept.changeOnAMachine
        changedSetting = kept.changedSetting
    }

    /// Adds what no longer protects the data; no mask applies to that.
    package mutating func addProtection(from before: LabSurvey, to after: LabSurvey) {
        let retired = Set(declared.filter { $0.item.kind == .machine }.map(\.item.place))
        for finding in Protection(before: before, after: after, retired: retired).findings { add(finding) }
        differences = differences.mostTellingFirst
    }

    /// Lets the section's own requests explain a few cells, and names those.
    ///
    /// - Parameter lenient: The same comparison, with the quiet runs that have repeated these requests.
    package func explained(by lenient: SurveyComparison) -> SurveyComparison {
        let left = Set(lenient.differences.map(\.item.id))
        let explained = differences.filter { !left.contains($0.item.id) }
        guard explained.map(\.extent).reduce(0, +) <= MaskLimit.few else {
            var strict = self
            strict.isHarmedByRequests = true
            return strict
        }
        var result = lenient
        result.allowances += explained.map {
            "This also happens in a quiet run that repeats the section's requests: \($0.words)."
        }
        return result
    }

    /// Whether there are differences, and a further quiet run might explain each.
    ///
    /// That is so for what the case was not seen to touch, and for rows, which may expire or change at random.
    package var mayBeChance: Bool {
        !differences.isEmpty && differences.allSatisfy { $0.isOfRecords || !touched.contains($0.item.id) }
    }

    /// Whether items were read before and could not be read now, so that they may be lost.
    package var isIncomplete: Bool { !unreadable.isEmpty }

    /// Whether it has found something that a quiet run might show to change by itself.
    package var hasFindings: Bool { !differences.isEmpty || !unseen.allSatisfy(\.isMasked) }

    /// Whether waiting may end a difference, because a service that is missing may still be starting.
    package var mayPass: Bool { isIncomplete || differences.contains(where: \.mayPass) }

    /// Whether every difference may end after a wait, as when a service is still starting.
    package var mayAllPass: Bool { differences.allSatisfy(\.mayPass) }

    /// This comparison without the checks that apply only from `schema: 4` on.
    package var withoutExtras: SurveyComparison {
        var older = self
        older.differences.removeAll(where: \.isExtra)
        older.unreadable.removeAll(where: \.isExtra)
        older.differences += unseen.filter { !$0.item.isExtra && $0.doubt == .renamed }
        older.unseen = []
        older.changedSetting = nil
        return older
    }

    private mutating func compare(_ old: LabSurvey.Item, with new: LabSurvey.Item, _ impact: Impact) {
        compared[old.kind.rawValue, default: 0] += 1
        if let count = old.count, count > 0 { compared[old.kind.member, default: 0] += count }
        if old.isOnlyCounted || new.isOnlyCounted { onlyCounted.append(old.id) }
        var comparison = ItemComparison(old: old, new: new, ignoring: impact.mask(of: old))
        if comparison.ignoring != .init() { churning.append(old.id) }
        let all = comparison.changes
        guard !all.isEmpty else { return account(for: comparison, impact) }
        // A declaration of a file's content includes its lines.
        let aspects = all.flatMap { $0.aspect == .content ? [.content, .lines] : [$0.aspect] }
        comparison = comparison.alsoIgnoring(
            (aspects + (old.columns ?? []).map(Aspect.column)).filter { allows($0, of: old) })
        let rewrite = comparison.rows?.rewrite
        // Only the rewritten columns are left out, so the key still shows each row that is gone.
        if let rewrite, allows(.values, of: old) {
            comparison = comparison.alsoIgnoring(rewrite.columns.map(Aspect.column))
        }
        let left = comparison.changes
        guard left.isEmpty else {
            let changing = (comparison.ignoring.updatedKeys ?? [:]).keys.map { Aspect.column($0.name) }
            let rest = comparison.alsoIgnoring(changing)
            // A forge keeps a row for each repository, and a quiet run pushes only to that of the clients.
            if rest.changes.isEmpty, let changed = ItemComparison(old: old, new: new).rows?.lost,
                changed <= impact.grownRepositories
            {
                allowances.append(
                    "In `\(old.label)`, one row may differ for each repository that has new commits, "
                        + "but only in the columns that change by themselves.")
                return account(for: rest, impact)
            }
            var finding = ItemFinding(item: old, changes: left, isInChangingColumns: rest.rows?.lost == 0)
            finding.rewrite = comparison.rows?.rewrite
            return add(finding)
        }
        let undeclared = ItemComparison(old: old, new: new, ignoring: impact.mask(of: old))
        declared.append(ItemFinding(item: old, changes: all, rewrite: undeclared.rows?.rewrite))
        // A declared mode does not show that the content is back.
        if !all.contains(where: { Self.content.contains($0.aspect) }) { account(for: comparison, impact) }
    }

    private static let content: Set<Aspect> = [.content, .fact("size"), .fact("target"), .rows, .lines]

    /// Decides whether an item without a difference is shown to be back.
    private mutating func account(for comparison: ItemComparison, _ impact: Impact) {
        let old = comparison.old
        let new = comparison.new
        allowances += (comparison.rows ?? comparison.lines)?.allowances.map { $0.words(for: old) } ?? []
        if !comparison.ignoring.aspects.contains(.lines), let gone = comparison.goneRows {
            excuse(gone, of: old, impact)
        }
        if let masked = comparison.masked {
            guard !impact.hasHit(old) else { return add(masked, in: old) }
            allowances.append("In `\(old.label)`, \(masked.words). Damage to them is not noticed.")
        }
        let hasNewVolume = old.kind == .claim && old.about["volume"] != new.about["volume"]
        let isPartial = old.doubt ?? new.doubt != nil || old.isOnlyCounted || new.isOnlyCounted
        let needsAccount =
            old.trace != nil || old.kind == .server || isPartial

        guard hasNewVolume || needsAccount && impact.hasHit(old)
        else {
            return
        }
        if isPartial {
            return add(
                ItemFinding(item: old, doubt: (old.doubt ?? new.doubt).map(Doubt.unread) ?? .onlyCounted))
        }
        guard comparison.showsContent else { return add(ItemFinding(item: old, doubt: .rewritten)) }
        // A folder that is there again shows nothing by itself.
        if old.kind != .folder || old.isWhole || old.count != nil { back.append(old) }
        if old.facts["content"] != nil, !old.isConfiguration, !impact.isWrittenByItself(old),
            !(old.isExtra && impact.isDestroyed(old)), let was = old.trace?.modified,
            let now = new.trace?.modified,
            // An archive in zip's format keeps only even seconds.
            abs(now - was) > 2_000_000_000
        {
            retimed.append(old)
        }
    }

    private mutating func add(_ masked: Masked, in item: LabSurvey.Item) {
        let finding = ItemFinding(item: item, doubt: .masked(masked))
        let isDeclared =
            !masked.columns.isEmpty && masked.columns.allSatisfy { allows(.column($0), of: item) }
        if isDeclared { declared.append(finding) } else { add(finding) }
    }

    private mutating func excuse(_ loss: ItemChange, of item: LabSurvey.Item, _ impact: Impact) {
        if impact.hasHit(item), !allows(item) { excused.append(ItemFinding(item: item, changes: [loss])) }
    }

    /// A server's reader answers for its files, which count only if they are gone while the server has lost something.
    private mutating func compare(
        ofServer old: LabSurvey.Item, with new: LabSurvey.Item?, isRead: Bool, _ impact: Impact
    ) {
        // The owner and the mode of a single file may be all that protects a key in it.
        guard
            !old.isExtra
                || old.kind == .file && new != nil && impact.first[old.server ?? ""]?.isDumped == true
        else { return }
        if let new {
            let changes = ItemComparison(old: old, new: new, ignoring: churn.changes[old.id] ?? .init())
                .changes
            if !changes.isEmpty { add(ItemFinding(item: old, changes: changes)) }
        } else if !isRead || differences.contains(where: { $0.item.server == old.server }) {
            add(ItemFinding(item: old, changes: [.gone]))
        }
    }

    private mutating func weighDifferences(in before: LabSurvey) {
        let files = differences.isEmpty ? [:] : Dictionary(grouping: before.items, by: \.parentID)
        for (index, finding) in differences.enumerated() {
            let item = finding.item
            differences[index].worth = item.worth
            guard item.kind == .folder, !item.isWhole, item.count == nil, finding.changes == [.gone] else {
                continue
            }
            let worths = files[item.parentID ?? item.id, default: []]
                .filter { $0.name.isAt(item.name) && ($0.kind != .folder || $0.isWhole) }.map(\.worth)
            differences[index].worth = [.key, .data].first(where: worths.contains) ?? .none
        }
    }

    /// Names the settings that differ in each file, and where each service has moved.
    private mutating func describeDifferences(
        from before: LabSurvey, to after: LabSurvey, now: [String: LabSurvey.Item]
    ) {
        let moves = differences.isEmpty ? [] : before.movedServices(in: after)
        for (index, item) in differences.map(\.item).enumerated() {
            differences[index].hasEnded = now[item.id]?.hasEndedByItself == true
            differences[index].newHome = moves.first { $0.from.id == item.id }?.to
            guard let old = item.settings, let new = now[item.id]?.settings else { continue }
            differences[index].settings = Set(old.keys).union(new.keys).filter { old[$0] != new[$0] }.sorted()
        }
    }

    /// After a failover, the old primary must not come back as one: both would take writes.
    private mutating func findSecondPrimaries(from before: LabSurvey, to after: LabSurvey) {
        for standby in before.items(.server) {
            guard let cluster = standby.about["standbyOf"] else { continue }
            let isPrimary = { (server: LabSurvey.Item) in server.about["primaryOf"] == cluster }
            let primaries = after.items(.server).filter(isPrimary)
            guard primaries.count > max(1, before.items(.server).count(where: isPrimary)),
                primaries.contains(where: { $0.id == standby.id })
            else { continue }
            let others = primaries.filter { $0.id != standby.id }.map(\.place)
            add(ItemFinding(item: standby, changes: [.secondPrimary(beside: others)]))
        }
    }

    /// What has changed before the fault, or changes in a quiet run, is no damage.
    private mutating func findChangedPackageFiles(in after: LabSurvey, _ history: CaseHistory) {
        let prepared = history.beforeFault.changedPackageFiles
        for var finding in after.items.flatMap(\.packageFindings) {
            let id = finding.item.id
            finding.changes.removeAll { churn.changes[id]?.aspects.contains($0.aspect) == true }
            if finding.changes.isEmpty || prepared.contains(id) { churning.append(id) } else { add(finding) }
        }
    }

    /// Without a machine's files before the fault, it is not known what was hit there.
    private mutating func findUnreadFiles(in before: LabSurvey) {
        for one in before.unread where one.kinds.contains(.file) && !one.kinds.contains(.workload) {
            add(ItemFinding(item: .init(.machine, one.place, in: one.place), doubt: .unknown(one.reason)))
        }
    }

    private mutating func findEmptyData(in before: LabSurvey, _ impact: Impact) {
        let hit = before.items.filter {
            !$0.isExtra && [.database, .volume, .folder].contains($0.kind) && $0.within.isEmpty
                && impact.hasHit($0)
        }
        let ids = Set(hit.map(\.id))
        let hasData = before.items.contains { item in
            let isData =
                item.count ?? 0 > 0
                || item.server == nil && ([.file, .repository].contains(item.kind) || item.isWhole)
            return isData && item.looksLike == nil && !item.isConfiguration
                && ids.contains(item.parentID ?? item.id)
        }
        if !hasData { emptyData = hit.map(\.label) }
    }

    /// A line that was written before its program had a reader goes on allowing the loss of that data.
    private mutating func findOutdatedDeclarations(in before: LabSurvey, _ impact: Impact) {
        for server in before.items(.server) where server.isDumped && !allowed.cover(server) {
            let hit = before.items.filter { $0.isWhole && $0.server == server.label && impact.hasHit($0) }
            let entries = Set(hit.flatMap(allowed.covering))
            guard !entries.isEmpty else { continue }
            outdatedDeclarations[server.label] = entries.sorted()
            usedDeclarations.formUnion(entries)
            if hit.allSatisfy(allowed.cover) { declaredServers.insert(server.label) }
        }
    }

    private mutating func allows(_ item: LabSurvey.Item) -> Bool {
        use(allowed.covering(item)) || item.server.map(declaredServers.contains) == true
    }

    private mutating func allows(_ aspect: Aspect, of item: LabSurvey.Item) -> Bool {
        use(allowed.covering(aspect, of: item))
    }

    private mutating func use(_ entries: [String]) -> Bool {
        usedDeclarations.formUnion(entries)
        return !entries.isEmpty
    }

    private func isEphemeral(_ item: LabSurvey.Item) -> Bool {
        let ids: [String?] = [item.id, item.parentID, item.server]
        return !ephemeral.isDisjoint(with: ids.compactMap(\.self))
    }

    private mutating func add(_ finding: ItemFinding) {
        let aspects = finding.changes.isEmpty ? [.content] : finding.changes.map(\.aspect)
        // The count of a large table is compared in a finding of its own.
        let hasOnlyUnknownValues = finding.doubt == .onlyCounted && finding.item.kind == .table
        if allows(finding.item) || aspects.allSatisfy({ allows($0, of: finding.item) })
            || hasOnlyUnknownValues && allows(.values, of: finding.item)
        {
            declared.append(finding)
        } else if isEphemeral(finding.item) {
            tolerated.append(finding)
        } else if finding.doubt == nil {
            differences.append(finding)
        } else if finding.changes.isEmpty, baselines.cover(finding.item) {
            checked.append(finding)
        } else {
            unseen.append(finding)
        }
    }
}
