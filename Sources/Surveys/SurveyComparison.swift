/// Compares two surveys to find what the lab has lost, and whether each item that a case hit is restored.
///
/// An item is "hit" if the fault or the runbook's section has deleted, replaced or overwritten it.
package struct SurveyComparison: Sendable {
    /// The items that differ from the first survey, the most important first.
    package private(set) var differences: [ItemFinding] = []
    /// The items that the case has deleted, replaced or overwritten, and whose restore the survey could not check.
    package private(set) var unseen: [ItemFinding] = []
    /// The findings that the case allows with `mayDiffer`.
    package private(set) var declared: [ItemFinding] = []
    /// The losses that do not fail the case: logs, caches, backups and the data of an `emptyDir`.
    package private(set) var tolerated: [ItemFinding] = []
    /// The losses that do not fail the case, because they also happen in a quiet run.
    package private(set) var excused: [ItemFinding] = []
    /// Notes for the user about changed rows that were accepted, because a healthy lab changes a similar number of rows.
    package private(set) var allowances: [String] = []
    /// Whether the section's own HTTP requests have changed too many cells to be accepted as harmless.
    package private(set) var isHarmedByRequests = false
    /// The ids of the items that differ, and that the case has certainly touched.
    private var touched: Set<String> = []
    /// The ids of the files and folders that the fault has destroyed.
    private(set) var destroyed: Set<String> = []
    /// The reason why the recovery must be checked with a reboot.
    ///
    /// It is nil if only the data of servers and volumes has changed.
    package var reasonToRestart: String? { changeOnAMachine ?? changedSetting }
    private var changeOnAMachine: String?
    private var changedSetting: String?
    /// The items that the survey could not check, but that a command under `baseline` in the manifest checks.
    private(set) var checked: [ItemFinding] = []
    /// The items that the case has deleted, replaced or overwritten, and that are restored.
    private(set) var back: [LabSurvey.Item] = []
    /// The files that are restored, but have a different modification time.
    private(set) var retimed: [LabSurvey.Item] = []
    /// The ids of the items that change by themselves, and so were compared only in part or not at all.
    package private(set) var churning: [String] = []
    /// The ids of the items that are too large to be read, so that only their size or number of rows or files was compared.
    package private(set) var onlyCounted: [String] = []
    /// Descriptions of the things that one of the two surveys could not read.
    package let unread: [String]
    /// The number of compared things for each noun, such as 3 for `table` and 500 for `row`.
    package private(set) var compared: [String: Int] = [:]
    /// The labels of the databases and volumes that the case has damaged, if none of them had a row or a file before.
    package private(set) var emptyData: [String] = []
    /// The entries of `mayDiffer` that have allowed something.
    package private(set) var usedDeclarations: Set<String> = []
    /// The entries of `mayDiffer` that name files of a server, although a dump now checks that server's data.
    ///
    /// The key is the server's label.
    package private(set) var outdatedDeclarations: [String: [String]] = [:]
    /// The programs that could not be dumped before the fault.
    let failedDumps: [LabSurvey.Unread]
    /// The labels of the servers that are allowed to lose their data.
    ///
    /// For each of these servers, `mayDiffer` names all data files that the case has damaged.
    private var declaredServers: Set<String> = []
    /// The items of the first survey that the second survey could not read, so it is unknown whether they still exist.
    private var unreadable: [LabSurvey.Item] = []
    /// The ids of the servers and databases that kept their data in an `emptyDir` of a pod that has ended.
    private var ephemeral: Set<String> = []
    private let allowed: Declarations
    private let baselines: Declarations
    private let churn: Churn

    /// Compares two surveys.
    ///
    /// - Parameters:
    ///   - patterns: The entries of `mayDiffer`. Each is a label in which `*` matches any text.
    ///   - baselines: The names of the `baseline` commands. A command that is named after an item checks that item.
    package init(
        from before: LabSurvey, to after: LabSurvey, churn: Churn = Churn(), allowing patterns: [String] = [],
        baselines: [String] = [], history: CaseHistory = CaseHistory()
    ) {
        allowed = Declarations(patterns: patterns)
        self.baselines = Declarations(patterns: baselines)
        self.churn = churn
        unread = Set((before.unread + after.unread).map(\.description)).sorted()
        failedDumps = before.unread.filter { $0.paths != nil }

        let impact = Impact(of: history, from: before.itemsByID, to: after.itemsByID, churn: churn)
        ephemeral = impact.endedWithTheirPods
        destroyed = impact.destroyedIDs
        emptyData = impact.emptyData(in: before)
        changeOnAMachine = unreadReason ?? impact.changeOnAMachine
        changedSetting = impact.changedSetting()

        findOutdatedDeclarations(in: before, impact)
        compareItems(of: SurveyPair(before: before, after: after, impact: impact))
        findLostCachesAndBackups(impact)
        add(impact.maskedFolders)
        add(before.secondPrimaries(in: after))
        findChangedPackageFiles(in: after, history)
        findUnreadFiles(in: before)

        differences.addDetails(from: before, to: after, impact)
        differences = differences.mostTellingFirst
        unseen = unseen.mostTellingFirst
        let surelyHit = differences.map(\.item).filter(impact.isSurelyHit)
        touched = history.afterFault.changedPackageFiles.union(surelyHit.map(\.id))
    }

    /// Compares the lab before and after a change by the same rules, but only in the data that must be kept.
    package init(of kept: KeptData, churn: Churn, allowing patterns: [String]) {
        self.init(from: kept.before, to: kept.after, churn: churn, allowing: patterns)
        for index in differences.indices {
            differences[index].changes.removeAll { $0.aspect == .repeats }
        }
        tolerated += differences.filter(\.isOfSchemaVersion)
        differences.removeAll { finding in finding.changes.isEmpty || finding.isOfSchemaVersion }
        add(kept.findings)
        differences = differences.mostTellingFirst
        changeOnAMachine = unreadReason ?? kept.changeOnAMachine
        changedSetting = kept.changedSetting
    }

    /// Adds a finding for each replica, subscription, WAL archive and certificate that no longer works.
    ///
    /// A quiet run never excuses these findings.
    package mutating func addProtection(from before: LabSurvey, to after: LabSurvey) {
        let declaredMachines = declared.filter { $0.item.kind == .machine }
        let retired = Set(declaredMachines.map(\.item.place))
        add(Protection(before: before, after: after, retired: retired).findings)
        differences = differences.mostTellingFirst
    }

    /// Returns a comparison that accepts the few cells which the section's own HTTP requests have changed.
    ///
    /// For example, a last step such as `curl https://example.org` may raise a counter in a table. A note names each
    /// accepted change. If more than ``MaskLimit/few`` cells have changed in this way, none is accepted.
    ///
    /// - Parameter lenient: A comparison of the same surveys that also ignores what these requests change in a healthy lab.
    package func explained(by lenient: SurveyComparison) -> SurveyComparison {
        let unexplainedIDs = Set(lenient.differences.map(\.item.id))
        let explained = differences.filter { !unexplainedIDs.contains($0.item.id) }
        let explainedCells = explained.map(\.extent).reduce(0, +)
        guard explainedCells <= MaskLimit.few else {
            var strict = self
            strict.isHarmedByRequests = true
            return strict
        }
        var result = lenient
        for finding in explained {
            result.allowances.append(
                "This also happens in a quiet run that repeats the section's requests: \(finding.words).")
        }
        return result
    }

    /// Whether there are differences, and the lab may have caused all of them by itself.
    ///
    /// One more run without a fault could then show the same differences. That is possible for an item that the fault
    /// has not visibly touched. It is also possible for rows, because rows can expire or change at random.
    package var mayBeChance: Bool {
        guard !differences.isEmpty else { return false }
        return differences.allSatisfy { finding in
            finding.isOfRecords || !touched.contains(finding.item.id)
        }
    }

    /// Whether the second survey could not read some items of the first, so it is unknown whether they still exist.
    package var isIncomplete: Bool { !unreadable.isEmpty }

    /// Whether there is a finding that a quiet run might still explain.
    package var hasFindings: Bool { !differences.isEmpty || !unseen.allSatisfy(\.isMasked) }

    /// Whether waiting may end a difference, because a service that is missing may still be starting.
    package var mayPass: Bool { isIncomplete || differences.contains(where: \.mayPass) }

    /// Whether every difference may end after a wait, as when a service is still starting.
    package var mayAllPass: Bool { differences.allSatisfy(\.mayPass) }

    /// This comparison without the checks that apply only to manifests with `schema: 4` or later.
    package var withoutExtras: SurveyComparison {
        var older = self
        older.differences.removeAll(where: \.isExtra)
        older.unreadable.removeAll(where: \.isExtra)
        // With an older schema, a renamed data file counts as a difference, and not as an item that could not be checked.
        older.differences += unseen.filter { finding in !finding.item.isExtra && finding.doubt == .renamed }
        older.unseen = []
        older.changedSetting = nil
        return older
    }

    /// A reason to check the lab with a reboot, if a survey could not read something; otherwise nil.
    ///
    /// A part of the lab that was not read may have changed in a way that shows only after a boot.
    private var unreadReason: String? { unread.first.map { "this was not read: \($0)" } }
}

// MARK: - Comparing the items

extension SurveyComparison {
    private mutating func compareItems(of surveys: SurveyPair) {
        let itemsByKind = Dictionary(grouping: surveys.before.items, by: \.kind)
        // `allCases` lists servers and tables before files. That order is needed, because a missing data file of a server
        // counts as lost only if a difference was already found in the server's data.
        for kind in LabSurvey.Kind.allCases {
            for old in itemsByKind[kind, default: []] {
                // Caches and backups are compared later, and only by their file names.
                if old.looksLike != nil || surveys.isGoneWithItsMachineOrParent(old) { continue }
                check(old, in: surveys)
            }
        }
        // A "managed" item, such as a search index, is one that a program builds from other data. Only that other data is
        // compared, so the managed item is listed among the items that change by themselves.
        let managedItems = surveys.before.items.filter { $0.about["managed"] != nil }
        churning += managedItems.map(\.id)
    }

    /// Looks for one item of the first survey in the second survey, and records the result.
    private mutating func check(_ old: LabSurvey.Item, in surveys: SurveyPair) {
        let impact = surveys.impact
        let new = impact.last[old.id]
        if impact.excuses(old) {
            churning.append(old.id)
        } else if impact.alsoDisappearsInQuietRuns(old) {
            churning.append(old.id)
            if new == nil, !impact.isGoneWithItsFolder(old) {
                excuse(ItemChange(missing: old), of: old, impact)
            }
        } else if old.isWhole, let server = old.server, impact.first[server] != nil {
            compareServerFile(old, with: new, isServerRead: impact.last[server] != nil, impact)
        } else if let new {
            compare(old, with: new, impact)
        } else {
            recordMissing(old, in: surveys)
        }
    }

    /// Records an item that the second survey does not contain.
    private mutating func recordMissing(_ old: LabSurvey.Item, in surveys: SurveyPair) {
        if surveys.after.mayLack(old, unlike: surveys.before) {
            if !allows(old) { unreadable.append(old) }
            return
        }
        // The second survey has only counted the files of this folder, so the item may still exist. The folder is reported.
        if let folder = surveys.parentThatGrewTooLarge(of: old) {
            let isReported = unseen.contains { $0.item == folder }
            if !isReported { add(ItemFinding(item: folder, doubt: .onlyCounted)) }
            return
        }
        guard !surveys.impact.isGoneWithItsFolder(old) else { return }
        if surveys.isRenamed(old) {
            add(ItemFinding(item: old, doubt: .renamed))
        } else {
            add(ItemFinding(item: old, changes: [ItemChange(missing: old)]))
        }
    }

    /// Compares a file or a folder in which a server keeps its data.
    ///
    /// The survey checks such data by asking the server for it. So a missing file counts as lost only if the server could
    /// not be asked, or if its data differs.
    private mutating func compareServerFile(
        _ old: LabSurvey.Item, with new: LabSurvey.Item?, isServerRead: Bool, _ impact: Impact
    ) {
        if old.isExtra {
            // A server's files outside the data folders are normally skipped. The exception is a single file of a server
            // that has a dump command. That file may contain a private key, so its owner and mode must stay the same.
            let isServerDumped = impact.first[old.server ?? ""]?.isDumped == true
            guard old.kind == .file, new != nil, isServerDumped else { return }
        }
        if let new {
            let mask = churn.changes[old.id] ?? Churn.Changes()
            let changes = ItemComparison(old: old, new: new, ignoring: mask).changes
            if !changes.isEmpty { add(ItemFinding(item: old, changes: changes)) }
        } else if !isServerRead || differences.contains(where: { $0.item.server == old.server }) {
            add(ItemFinding(item: old, changes: [.gone]))
        }
    }

    /// Compares an item that both surveys contain.
    private mutating func compare(_ old: LabSurvey.Item, with new: LabSurvey.Item, _ impact: Impact) {
        let comparison = ItemComparison(old: old, new: new, ignoring: impact.mask(of: old))
        updateStatistics(with: comparison)
        let changes = comparison.changes
        guard !changes.isEmpty else { return recordUnchanged(comparison, impact) }

        let undeclared = applyDeclarations(to: comparison, changes: changes)
        let undeclaredChanges = undeclared.changes
        guard undeclaredChanges.isEmpty else {
            return recordChanged(undeclared, changes: undeclaredChanges, impact)
        }

        declared.append(ItemFinding(item: old, changes: changes, rewrite: comparison.rows?.rewrite))
        // If only a property such as the mode was declared, the content must still be shown to be restored.
        let hasOtherContent = changes.contains { Self.contentAspects.contains($0.aspect) }
        if !hasOtherContent { recordUnchanged(undeclared, impact) }
    }

    private static let contentAspects: Set<Aspect> = [
        .content, .fact("size"), .fact("target"), .rows, .lines,
    ]

    private mutating func updateStatistics(with comparison: ItemComparison) {
        let old = comparison.old
        compared[old.kind.rawValue, default: 0] += 1
        if let count = old.count, count > 0 { compared[old.kind.member, default: 0] += count }
        if comparison.isOnlyCounted { onlyCounted.append(old.id) }
        if comparison.ignoring != Churn.Changes() { churning.append(old.id) }
    }

    /// Returns a comparison that also ignores the aspects and columns that `mayDiffer` names.
    private mutating func applyDeclarations(to comparison: ItemComparison, changes: [ItemChange])
        -> ItemComparison
    {
        let item = comparison.old
        var candidates: [Aspect] = []
        for change in changes {
            candidates.append(change.aspect)
            // A declaration of a file's content includes its lines.
            if change.aspect == .content { candidates.append(.lines) }
        }
        candidates += (item.columns ?? []).map(Aspect.column)
        let declaredAspects = candidates.filter { allows($0, of: item) }
        let result = comparison.alsoIgnoring(declaredAspects)

        guard let rewrite = result.rows?.rewrite, allows(.values, of: item) else { return result }
        // `mayDiffer` allows other values in this table, so the columns with changed values are ignored. The columns that
        // identify a row are still compared, so a missing row is still found.
        return result.alsoIgnoring(rewrite.columns.map(Aspect.column))
    }

    /// Records an item with changes that `mayDiffer` does not allow.
    private mutating func recordChanged(_ comparison: ItemComparison, changes: [ItemChange], _ impact: Impact)
    {
        let old = comparison.old
        let inStableColumns = comparison.ignoringChangingColumns
        // A Git server such as Gitea has a table with one row for each repository, and updates that row at each push.
        // A quiet run shows which columns change, but only for the one repository to which the drill's clients push.
        // So one changed row is accepted for each repository that has new commits, if only those columns differ.
        if inStableColumns.changes.isEmpty,
            let changedRows = ItemComparison(old: old, new: comparison.new).rows?.lost,
            changedRows <= impact.grownRepositories
        {
            allowances.append(
                "In `\(old.label)`, one row may differ for each repository that has new commits, "
                    + "but only in the columns that change by themselves.")
            return recordUnchanged(inStableColumns, impact)
        }
        var finding = ItemFinding(item: old, changes: changes)
        finding.isInChangingColumns = inStableColumns.rows?.lost == 0
        finding.rewrite = comparison.rows?.rewrite
        add(finding)
    }

    /// Records an item in which no difference was found.
    ///
    /// Some of the item's content may have been left out of the comparison. So an item that the case has damaged is
    /// recorded as restored only if enough of its content was compared.
    private mutating func recordUnchanged(_ comparison: ItemComparison, _ impact: Impact) {
        let old = comparison.old
        if let records = comparison.rows ?? comparison.lines {
            allowances += records.allowances.map { $0.words(for: old) }
        }
        if !comparison.ignoring.aspects.contains(.lines), let loss = comparison.goneRows {
            excuse(loss, of: old, impact)
        }
        // Most of the item differs, but it also changes by itself. If the case has damaged the item, its restore cannot be
        // checked. Otherwise the user only gets a note.
        if let masked = comparison.masked {
            guard !impact.hasHit(old) else { return add(masked, in: old) }
            allowances.append("In `\(old.label)`, \(masked.words). Damage to them is not noticed.")
        }

        guard impact.needsProofOfRestore(comparison) else { return }
        if let doubt = comparison.doubt { return add(ItemFinding(item: old, doubt: doubt)) }
        // The files of a plain folder are separate items. That the folder itself exists again says nothing about them.
        let isPlainFolder = old.kind == .folder && !old.isWhole && old.count == nil
        if !isPlainFolder { back.append(old) }
        if impact.hasLostModificationTime(comparison) { retimed.append(old) }
    }
}

// MARK: - Other checks

extension SurveyComparison {
    private mutating func findLostCachesAndBackups(_ impact: Impact) {
        for loss in impact.lostCachesAndBackups {
            if loss.failsCase || allowed.cover(loss.finding.item) {
                add(loss.finding)
            } else {
                tolerated.append(loss.finding)
            }
        }
    }

    /// Adds a finding for each changed file of a package.
    ///
    /// A change does not count if it was made before the fault, or if it also happens in a quiet run.
    private mutating func findChangedPackageFiles(in after: LabSurvey, _ history: CaseHistory) {
        let changedBeforeFault = history.beforeFault.changedPackageFiles
        for var finding in after.items.flatMap(\.packageFindings) {
            let id = finding.item.id
            let changingAspects = churn.changes[id]?.aspects ?? []
            finding.changes.removeAll { changingAspects.contains($0.aspect) }
            if finding.changes.isEmpty || changedBeforeFault.contains(id) {
                churning.append(id)
            } else {
                add(finding)
            }
        }
    }

    /// Adds a finding for each machine whose files the first survey could not read.
    ///
    /// On such a machine, it is not known which files the case has hit.
    private mutating func findUnreadFiles(in before: LabSurvey) {
        for failure in before.unread {
            guard failure.kinds.contains(.file), !failure.kinds.contains(.workload) else { continue }
            let machine = LabSurvey.Item(.machine, failure.place, in: failure.place)
            add(ItemFinding(item: machine, doubt: .unknown(failure.reason)))
        }
    }

    /// Finds the entries of `mayDiffer` that name the files of a server, although a dump can check that server's data.
    ///
    /// The user may have written such an entry before the server had a dump command. The entry still allows the loss of
    /// the server's data.
    private mutating func findOutdatedDeclarations(in before: LabSurvey, _ impact: Impact) {
        for server in before.items(.server) where server.isDumped && !allowed.cover(server) {
            let hitFiles = before.items.filter { item in
                item.isWhole && item.server == server.label && impact.hasHit(item)
            }
            let entries = Set(hitFiles.flatMap(allowed.covering))
            guard !entries.isEmpty else { continue }
            outdatedDeclarations[server.label] = entries.sorted()
            usedDeclarations.formUnion(entries)
            if hitFiles.allSatisfy(allowed.cover) { declaredServers.insert(server.label) }
        }
    }
}

// MARK: - Putting each finding into its list

extension SurveyComparison {
    private mutating func add(_ findings: [ItemFinding]) {
        for finding in findings { add(finding) }
    }

    private mutating func add(_ finding: ItemFinding) {
        if allows(finding) {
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

    /// Records an item that could not be checked, because too much of it changes by itself.
    private mutating func add(_ masked: Masked, in item: LabSurvey.Item) {
        let finding = ItemFinding(item: item, doubt: .masked(masked))
        let columns = masked.columns.map(Aspect.column)
        let areColumnsDeclared = !columns.isEmpty && columns.allSatisfy { allows($0, of: item) }
        if areColumnsDeclared {
            declared.append(finding)
        } else {
            add(finding)
        }
    }

    /// Adds a loss to ``excused``, the list of losses that also happen in a lab without a fault.
    ///
    /// The loss is left out if the case has not damaged the item, or if `mayDiffer` names the item.
    private mutating func excuse(_ loss: ItemChange, of item: LabSurvey.Item, _ impact: Impact) {
        guard impact.hasHit(item), !allows(item) else { return }
        excused.append(ItemFinding(item: item, changes: [loss]))
    }

    /// Whether `mayDiffer` allows all changes of a finding.
    ///
    /// The matching entries are added to ``usedDeclarations``.
    private mutating func allows(_ finding: ItemFinding) -> Bool {
        let item = finding.item
        if allows(item) { return true }
        // A finding without changes says that the content could not be checked, so `mayDiffer` must allow other content.
        let aspects = finding.changes.isEmpty ? [.content] : finding.changes.map(\.aspect)
        if aspects.allSatisfy({ allows($0, of: item) }) { return true }
        // Only the values of a large table are unknown. If it has lost rows, another finding reports that.
        let isLargeTable = finding.doubt == .onlyCounted && item.kind == .table
        return isLargeTable && allows(.values, of: item)
    }

    /// Whether `mayDiffer` allows every possible change of an item.
    ///
    /// The matching entries are added to ``usedDeclarations``.
    private mutating func allows(_ item: LabSurvey.Item) -> Bool {
        let entries = allowed.covering(item)
        usedDeclarations.formUnion(entries)
        if !entries.isEmpty { return true }
        guard let server = item.server else { return false }
        return declaredServers.contains(server)
    }

    /// Whether `mayDiffer` allows a change in one aspect of an item, such as its mode or a column.
    ///
    /// The matching entries are added to ``usedDeclarations``.
    private mutating func allows(_ aspect: Aspect, of item: LabSurvey.Item) -> Bool {
        let entries = allowed.covering(aspect, of: item)
        usedDeclarations.formUnion(entries)
        return !entries.isEmpty
    }

    /// Whether an item was stored in the `emptyDir` of a pod that has ended.
    private func isEphemeral(_ item: LabSurvey.Item) -> Bool {
        let ids: [String?] = [item.id, item.parentID, item.server]
        return !ephemeral.isDisjoint(with: ids.compactMap(\.self))
    }
}
