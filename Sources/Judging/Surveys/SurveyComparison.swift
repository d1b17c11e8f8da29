/// Compares two surveys to find what the lab has lost and what is restored.
///
/// An item is "hit" if the fault or the runbook has deleted, replaced or overwritten it.
package struct SurveyComparison: Sendable {
    /// The items that differ from the first survey, the most important first.
    package private(set) var differences: [ItemFinding] = []
    /// The damaged items whose restore could not be checked, such as a file that is too large to read.
    package private(set) var unseen: [ItemFinding] = []
    /// The findings that the user has allowed, by listing them under the case's `mayDiffer` setting.
    package private(set) var declared: [ItemFinding] = []
    /// The losses that do not fail the case: logs, caches, backups and the data of an `emptyDir`.
    package private(set) var tolerated: [ItemFinding] = []
    /// The losses that do not fail the case, because they also happen in a quiet run.
    package private(set) var excused: [ItemFinding] = []
    /// Notes for the user about accepted changes, such as rows that also change in a quiet run.
    package private(set) var allowances: [String] = []
    /// Whether the runbook's own HTTP requests, such as a `curl`, have changed too many table cells.
    package private(set) var isHarmedByRequests = false
    /// The ids of the items that the case has certainly changed.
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
    /// The damaged items that are restored.
    private(set) var back: [LabSurvey.Item] = []
    /// The files that are restored, but have a different modification time.
    private(set) var retimed: [LabSurvey.Item] = []
    /// The ids of the items that change by themselves, and so were compared only in part or not at all.
    package private(set) var churning: [String] = []
    /// The ids of the items that are too large to read, such as a table whose rows were only counted.
    package private(set) var onlyCounted: [String] = []
    /// Descriptions of the things that one of the two surveys could not read.
    package let unread: [String]
    /// How many things of each sort were compared, such as `["table": 3, "row": 500]`.
    package private(set) var compared: [String: Int] = [:]
    /// The labels of the damaged databases, volumes and folders, if they were all empty before the fault.
    ///
    /// Restoring an empty database proves nothing. If any of them held data, this list is empty.
    package private(set) var emptyData: [String] = []
    /// The entries of `mayDiffer` that have allowed something.
    package private(set) var usedDeclarations: Set<String> = []
    /// The outdated entries of `mayDiffer`, by server label.
    ///
    /// Such an entry names a server's data files. It is outdated because a dump now checks that data.
    package private(set) var outdatedDeclarations: [String: [String]] = [:]
    /// The programs that could not be dumped before the fault.
    let failedDumps: [LabSurvey.Unread]
    /// The labels of the servers that are allowed to lose their data.
    ///
    /// The user allows that by listing every damaged data file of the server under `mayDiffer`.
    private var declaredServers: Set<String> = []
    /// The items of the first survey that the second survey could not read, so it is unknown whether they still exist.
    private var unreadable: [LabSurvey.Item] = []
    /// The ids of the servers and databases whose `emptyDir` was deleted with its pod.
    private var ephemeral: Set<String> = []
    private let allowed: Declarations
    private let baselines: Declarations
    private let churn: Churn

    /// Compares the survey before a fault with the survey after the recovery.
    ///
    /// - Parameters:
    ///   - churn: The changes that a healthy lab makes by itself, which are not compared.
    ///   - patterns: The entries of `mayDiffer`. Each is a label in which `*` matches any text.
    ///   - baselines: The names of the `baseline` commands. A command that is named after an item checks that item.
    ///   - history: What has happened to the files between the two surveys.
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
        recordEffectsOfCase(on: before, impact)
        collectFindings(from: before, to: after, impact)
        rankFindings(from: before, to: after, impact)
        recordTouchedItems(impact)
    }

    /// Compares the data of a lab before and after a change, for `drillctl apply`.
    ///
    /// - Parameters:
    ///   - kept: The two surveys, reduced to the data that the change must keep.
    ///   - churn: The changes that a healthy lab makes by itself, which are not compared.
    ///   - patterns: The entries of `mayDiffer`, which name what the user allows to differ.
    package init(of kept: KeptData, churn: Churn, allowing patterns: [String]) {
        self.init(from: kept.before, to: kept.after, churn: churn, allowing: patterns)
        acceptRepeatedRowsAndNewSchemaVersions()
        add(kept.findings)
        differences = differences.mostTellingFirst
        changeOnAMachine = unreadReason ?? kept.changeOnAMachine
        changedSetting = kept.changedSetting
    }

    /// Accepts duplicated rows and new schema versions, because they do not fail `drillctl apply`.
    ///
    /// A new version in a table such as `schema_migrations` moves to ``tolerated``.
    private mutating func acceptRepeatedRowsAndNewSchemaVersions() {
        for index in differences.indices {
            differences[index].changes.removeAll { $0.aspect == .repeats }
        }
        tolerated += differences.filter(\.isOfSchemaVersion)
        differences.removeAll { finding in finding.changes.isEmpty || finding.isOfSchemaVersion }
    }

    /// Adds a finding for each replica, subscription, WAL archive and certificate that no longer works.
    ///
    /// These findings count even if the same thing stops working in a quiet run.
    package mutating func addProtection(from before: LabSurvey, to after: LabSurvey) {
        // With `mayDiffer`, the user can allow a machine to stay off. Replicas on such a retired machine may be
        // missing.
        let declaredMachines = declared.filter { $0.item.kind == .machine }
        let retired = Set(declaredMachines.map(\.item.place))
        add(Protection(before: before, after: after, retired: retired).findings)
        differences = differences.mostTellingFirst
    }

    /// Accepts a few changed table cells if the runbook's own HTTP requests explain them.
    ///
    /// For example, a `curl` in the runbook may raise a visit counter. The limit is ``MaskLimit/few`` cells. Above it, no
    /// cell is accepted.
    ///
    /// - Parameter lenient: The same comparison, but ignoring what those requests change in a healthy lab.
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

    /// Whether the lab may have caused every difference by itself; false if there are no differences.
    ///
    /// The lab may have caused a difference in two situations:
    /// - Only rows, keys or lines differ. For example, an app deletes expired sessions.
    /// - Nothing proves that the case has changed the item.
    package var mayBeChance: Bool {
        guard !differences.isEmpty else { return false }
        return differences.allSatisfy { finding in
            finding.isOfRecords || !touched.contains(finding.item.id)
        }
    }

    /// Whether the second survey could not read some items of the first, so it is unknown whether they still exist.
    package var isIncomplete: Bool { !unreadable.isEmpty }

    /// Whether any item differs, or could not be checked.
    ///
    /// Some items change so much by themselves that they can never be checked. Those "masked" items are ignored here.
    package var hasFindings: Bool {
        let hasUncheckedItem = unseen.contains { !$0.isMasked }
        return !differences.isEmpty || hasUncheckedItem
    }

    /// Whether a problem may go away after a wait, for example because a service is still starting.
    package var mayPass: Bool { isIncomplete || differences.contains(where: \.mayPass) }

    /// Whether every difference may go away after a wait, for example because a service is still starting.
    package var mayAllPass: Bool { differences.allSatisfy(\.mayPass) }

    /// A copy of this comparison for an older manifest, whose format version (`schema`) is below 4.
    ///
    /// Older manifests have milder rules. For example, a changed file outside the data folders does not count.
    package var withoutExtras: SurveyComparison {
        var older = self
        older.differences.removeAll(where: \.isExtra)
        older.unreadable.removeAll(where: \.isExtra)
        // Before `schema: 4`, a renamed data file counts as a difference.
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

// MARK: - The steps of a comparison

extension SurveyComparison {
    /// Records what the case has destroyed, and any reason to test a reboot.
    private mutating func recordEffectsOfCase(on before: LabSurvey, _ impact: Impact) {
        ephemeral = impact.endedWithTheirPods
        destroyed = impact.destroyedIDs
        emptyData = impact.emptyData(in: before)
        changeOnAMachine = unreadReason ?? impact.changeOnAMachine
        changedSetting = impact.changedSetting()
    }

    /// Runs all checks, each of which adds its findings to lists such as ``differences``.
    private mutating func collectFindings(from before: LabSurvey, to after: LabSurvey, _ impact: Impact) {
        findOutdatedDeclarations(in: before, impact)
        compareItems(of: SurveyPair(before: before, after: after, impact: impact))
        findLostCachesAndBackups(impact)
        // Temporary files, as in a mail queue, are not compared ("masked"). If the case has damaged many of them in one
        // folder, report that folder as unchecked.
        add(impact.maskedFolders)
        // Replicas that have become a second primary server.
        add(before.secondPrimaries(in: after))
        add(HiddenData.findings(afterRecoveryFrom: before, to: after, churn: churn))
        findChangedPackageFiles(in: after, impact.history)
        findUnreadFiles(in: before)
    }

    /// Adds details to the differences, and then sorts the findings so that the most important come first.
    private mutating func rankFindings(from before: LabSurvey, to after: LabSurvey, _ impact: Impact) {
        differences.addDetails(from: before, to: after, impact)
        differences = differences.mostTellingFirst
        unseen = unseen.mostTellingFirst
    }

    /// Stores in ``touched`` the items that the case has certainly changed.
    private mutating func recordTouchedItems(_ impact: Impact) {
        let certainlyDamagedItems = differences.map(\.item).filter(impact.isSurelyHit)
        let changedPackageFileIDs = impact.history.afterFault.changedPackageFiles
        touched = changedPackageFileIDs.union(certainlyDamagedItems.map(\.id))
    }
}

// MARK: - Comparing the items

extension SurveyComparison {
    /// Looks for each item of the first survey in the second survey, and records the results.
    private mutating func compareItems(of surveys: SurveyPair) {
        let itemsByKind = Dictionary(grouping: surveys.before.items, by: \.kind)
        // A database server may delete its own files. Such a file is only reported as lost if the server's tables have
        // changed too. So the tables must be compared before the files, and `allCases` lists them in that order.
        for kind in LabSurvey.Kind.allCases {
            for old in itemsByKind[kind, default: []] {
                // Caches and backups are compared later, and only by their file names.
                if old.looksLikeCacheOrBackup || surveys.isGoneWithItsMachineOrParent(old) { continue }
                check(old, in: surveys)
            }
        }
        // A "managed" item, such as a search index, is built from other data. So it counts as changing by itself.
        let managedItems = surveys.before.items.filter { $0.about["managed"] != nil }
        churning += managedItems.map(\.id)
    }

    /// Looks for one item of the first survey in the second survey, and records the result.
    private mutating func check(_ old: LabSurvey.Item, in surveys: SurveyPair) {
        let impact = surveys.impact
        let new = impact.last[old.id]
        // For example, a rebuilt machine does not have to get its old SSH host key back.
        let needsNoRestore = impact.excuses(old)
        if needsNoRestore {
            recordAsChangingByItself(old)
        } else if impact.alsoDisappearsInQuietRuns(old) {
            recordAsChangingByItself(old)
            // This loss does not fail the case, but the report may mention it. If the item's whole folder is gone, the
            // report names only the folder.
            let isMissingOnItsOwn = new == nil && !impact.isGoneWithItsFolder(old)
            if isMissingOnItsOwn { noteHarmlessLoss(ItemChange(missing: old), of: old, impact) }
        } else if let server = surveys.serverThatKeepsItsData(in: old) {
            compareServerFile(old, with: new, of: server, impact)
        } else if let new {
            compare(old, with: new, impact)
        } else {
            recordMissing(old, in: surveys)
        }
    }

    /// Notes for the report that an item was compared only in part or not at all, because it changes by itself.
    private mutating func recordAsChangingByItself(_ item: LabSurvey.Item) { churning.append(item.id) }

    /// Records an item that the second survey does not contain.
    private mutating func recordMissing(_ old: LabSurvey.Item, in surveys: SurveyPair) {
        // The item may still exist, for example a table in a database that the second survey could not read.
        let mayBeHiddenByReadError = surveys.after.mayLack(old, unlike: surveys.before)
        if mayBeHiddenByReadError {
            if !allows(old) { unreadable.append(old) }
            return
        }
        // In a very large folder, files are only counted. The file may still exist, so report the folder as unchecked.
        if let folder = surveys.parentThatGrewTooLarge(of: old) {
            let isReported = unseen.contains { $0.item == folder }
            if !isReported { add(ItemFinding(item: folder, doubt: .onlyCounted)) }
            return
        }
        // A lost folder is reported once, and not again for each file in it.
        guard !surveys.impact.isGoneWithItsFolder(old) else { return }
        if surveys.isRenamed(old) {
            add(ItemFinding(item: old, doubt: .renamed))
        } else {
            add(ItemFinding(item: old, changes: [ItemChange(missing: old)]))
        }
    }

    /// Compares one of a server's data files or folders, such as a file in `/var/lib/postgresql`.
    private mutating func compareServerFile(
        _ old: LabSurvey.Item, with new: LabSurvey.Item?, of server: LabSurvey.Item, _ impact: Impact
    ) {
        if let new {
            compareProperties(ofServerFile: old, with: new, of: server)
            return
        }
        guard !old.isOutsideDataFolders else { return }
        // A server may delete its own files. That is no loss if the server still returns the same data.
        let isServerInSecondSurvey = impact.last[server.id] != nil
        let returnsSameData = isServerInSecondSurvey && !hasDifference(inDataOfServer: old.server)
        if !returnsSameData { add(ItemFinding(item: old, changes: [.gone])) }
    }

    private func hasDifference(inDataOfServer label: String?) -> Bool {
        differences.contains { $0.item.server == label }
    }

    /// Checks that a data file or folder of a server, such as a database, has kept properties such as owner and mode.
    private mutating func compareProperties(
        ofServerFile old: LabSurvey.Item, with new: LabSurvey.Item, of server: LabSurvey.Item
    ) {
        // The survey reads some programs with a dump command, and cannot tell what each of their files is for. Such a
        // file may be a private key, so it is checked even outside the data folders.
        let mayContainKey = old.kind == .file && server.isDumped
        if old.isOutsideDataFolders, !mayContainKey { return }
        let changesOfQuietRuns = churn.changes[old.id] ?? Churn.Changes()
        let changes = ItemComparison(old: old, new: new, ignoring: changesOfQuietRuns).changes
        if !changes.isEmpty { add(ItemFinding(item: old, changes: changes)) }
    }

    /// Compares an item that both surveys contain, and records it as unchanged, as allowed to differ, or as changed.
    private mutating func compare(_ old: LabSurvey.Item, with new: LabSurvey.Item, _ impact: Impact) {
        let comparison = ItemComparison(old: old, new: new, ignoring: impact.mask(of: old))
        updateStatistics(with: comparison)
        let changes = comparison.changes
        guard !changes.isEmpty else { return recordUnchanged(comparison, impact) }

        let withoutAllowedChanges = ignoringWhatMayDiffer(in: comparison, changes: changes)
        let forbiddenChanges = withoutAllowedChanges.changes
        guard forbiddenChanges.isEmpty else {
            return recordChanged(withoutAllowedChanges, changes: forbiddenChanges, impact)
        }

        declared.append(ItemFinding(item: old, changes: changes, rewrite: comparison.rows?.rewrite))
        // The report lists the damaged items that are restored. If only a property such as the file mode differs, and
        // the user allows that, the item still belongs in that list. `recordUnchanged` adds it.
        let hasContentChanged = changes.contains { Self.contentAspects.contains($0.aspect) }
        if !hasContentChanged { recordUnchanged(withoutAllowedChanges, impact) }
    }

    private static let contentAspects: Set<Aspect> = [
        .content, .fact("size"), .fact("target"), .rows, .lines,
    ]

    /// Counts an item and its rows or files for the report, and notes whether the item was compared only in part.
    private mutating func updateStatistics(with comparison: ItemComparison) {
        let old = comparison.old
        compared[old.kind.rawValue, default: 0] += 1
        if let count = old.count, count > 0 { compared[old.kind.member, default: 0] += count }
        if comparison.isOnlyCounted { onlyCounted.append(old.id) }
        let isPartlyIgnored = comparison.ignoring != Churn.Changes()
        if isPartlyIgnored { recordAsChangingByItself(old) }
    }

    /// Returns a copy of `comparison` that ignores what `mayDiffer` allows, such as a new file mode.
    ///
    /// - Parameter changes: The changes that `comparison` has found.
    private mutating func ignoringWhatMayDiffer(in comparison: ItemComparison, changes: [ItemChange])
        -> ItemComparison
    {
        let item = comparison.old
        let allowedAspects = Self.aspectsToLookUp(for: changes, of: item).filter { allows($0, of: item) }
        let result = comparison.alsoIgnoring(allowedAspects)

        guard let updatedColumns = result.rows?.rewrite?.columns, allows(.values, of: item) else {
            return result
        }
        // The user has allowed new values in this table, so ignore the updated columns. The other columns, such as
        // `id`, are still compared, so a deleted row is still noticed.
        return result.alsoIgnoring(updatedColumns.map(Aspect.column))
    }

    /// Returns the aspects of an item, such as its mode or a column, that the user may have listed under `mayDiffer`.
    ///
    /// The result has each aspect that has changed. For a table, it also has every column.
    private static func aspectsToLookUp(for changes: [ItemChange], of item: LabSurvey.Item) -> [Aspect] {
        var aspects: [Aspect] = []
        for change in changes {
            aspects.append(change.aspect)
            // Allowing a file's content to change does not allow the file to lose lines. That needs a second entry in
            // `mayDiffer`, for the aspect `lines`. So look for that entry too.
            if change.aspect == .content { aspects.append(.lines) }
        }
        return aspects + (item.columns ?? []).map(Aspect.column)
    }

    /// Adds a finding for a changed item, unless the item is a Git server's table and new commits explain the change.
    ///
    /// A Git server such as Gitea has a table with one row for each repository, and updates that row at each push.
    private mutating func recordChanged(_ comparison: ItemComparison, changes: [ItemChange], _ impact: Impact)
    {
        let old = comparison.old
        // Compare again without the columns that change by themselves, such as `updated_at`.
        let inStableColumns = comparison.ignoringChangingColumns
        if Self.isExplainedByPushes(inStableColumns, impact) {
            allowances.append(
                "In `\(old.label)`, one row may differ for each repository that has new commits, "
                    + "but only in the columns that change by themselves.")
            return recordUnchanged(inStableColumns, impact)
        }
        var finding = ItemFinding(item: old, changes: changes)
        let areStableColumnsIntact = inStableColumns.rows?.lost == 0
        finding.isInChangingColumns = areStableColumnsIntact
        finding.rewrite = comparison.rows?.rewrite
        add(finding)
    }

    /// Whether Git pushes explain all changed rows of a table.
    ///
    /// At each push, Gitea updates the row of that repository. So one row may differ for each repository with new commits.
    ///
    /// - Parameter inStableColumns: The comparison of the table without the columns that change in quiet runs.
    private static func isExplainedByPushes(_ inStableColumns: ItemComparison, _ impact: Impact) -> Bool {
        // A push only updates columns such as `updated_at`. It cannot explain a change in any other column.
        guard inStableColumns.changes.isEmpty else { return false }
        let inAllColumns = ItemComparison(old: inStableColumns.old, new: inStableColumns.new)
        // `lost` includes updated rows, because their old values are gone.
        guard let changedRowCount = inAllColumns.rows?.lost else { return false }
        let repositoriesWithNewCommits = impact.grownRepositories
        return changedRowCount <= repositoriesWithNewCommits
    }

    /// Decides what the report says about an item in which the comparison has found no difference.
    ///
    /// The comparison ignores rows that change by themselves. So the item is not always proven to be intact.
    private mutating func recordUnchanged(_ comparison: ItemComparison, _ impact: Impact) {
        let old = comparison.old
        noteIgnoredRows(of: comparison, impact)
        // `masked` is nil unless so many rows were ignored that damage could hide among them.
        if let tooManyIgnoredRows = comparison.masked {
            let wasDamagedByCase = impact.hasHit(old)
            if wasDamagedByCase { return recordAsUnchecked(old, because: tooManyIgnoredRows) }
            // The case has not damaged this item, so a note for the user is enough.
            allowances.append(
                "In `\(old.label)`, \(tooManyIgnoredRows.words). Damage to them is not noticed.")
        }
        // If the case had damaged the item, the report must say whether the item is restored.
        if impact.needsProofOfRestore(comparison) { recordWhetherRestored(comparison, impact) }
    }

    /// Notes for the report which rows or lines the comparison has ignored, because they also change in quiet runs.
    ///
    /// These notes do not affect the verdict.
    private mutating func noteIgnoredRows(of comparison: ItemComparison, _ impact: Impact) {
        let old = comparison.old
        if let rowsOrLines = comparison.rows ?? comparison.lines {
            allowances += rowsOrLines.allowances.map { $0.words(for: old) }
        }
        // A text file whose lines are not compared at all needs no note about missing lines.
        let areAllLinesIgnored = comparison.ignoring.aspects.contains(.lines)
        if areAllLinesIgnored { return }
        // Mention the ignored rows or lines that are gone, such as expired sessions.
        if let loss = comparison.goneRows { noteHarmlessLoss(loss, of: old, impact) }
    }

    /// Records a damaged item as restored, unless too little of it could be compared.
    private mutating func recordWhetherRestored(_ comparison: ItemComparison, _ impact: Impact) {
        let old = comparison.old
        if let whyUnchecked = comparison.doubt { return add(ItemFinding(item: old, doubt: whyUnchecked)) }
        // `back` lists the restored items. A folder whose files are compared one by one is left out, because an
        // existing folder proves nothing about its files.
        if !old.isFolderOfSeparateItems { back.append(old) }
        if impact.hasLostModificationTime(comparison) { retimed.append(old) }
    }
}

// MARK: - Other checks

extension SurveyComparison {
    /// Records each log, cache and backup that has lost files.
    ///
    /// Such a loss is usually only a warning. It fails the case if, for example, the runbook has deleted backups.
    private mutating func findLostCachesAndBackups(_ impact: Impact) {
        for loss in impact.lostCachesAndBackups {
            let isAllowedByUser = allowed.cover(loss.finding.item)
            let needsOnlyWarning = !loss.failsCase
            // A loss that the user has allowed does not even need a warning.
            if needsOnlyWarning, !isAllowedByUser {
                tolerated.append(loss.finding)
            } else {
                // `add` puts an allowed loss into `declared`, and a loss that fails the case into `differences`.
                add(loss.finding)
            }
        }
    }

    /// Adds a finding for each changed file of an installed package, such as `/usr/bin/psql`.
    ///
    /// Changes from before the fault do not count. Nor do changes that also happen in a quiet run.
    private mutating func findChangedPackageFiles(in after: LabSurvey, _ history: CaseHistory) {
        let changedBeforeFault = history.beforeFault.changedPackageFiles
        for var finding in after.items.flatMap(\.packageFindings) {
            let id = finding.item.id
            let changingAspects = churn.changes[id]?.aspects ?? []
            finding.changes.removeAll { changingAspects.contains($0.aspect) }
            if finding.changes.isEmpty || changedBeforeFault.contains(id) {
                recordAsChangingByItself(finding.item)
            } else {
                add(finding)
            }
        }
    }

    /// Adds a finding for each machine whose files the first survey could not read.
    ///
    /// On such a machine, it is not known which files the case has damaged.
    private mutating func findUnreadFiles(in before: LabSurvey) {
        for failure in before.unread {
            let concernsFiles = failure.kinds.contains(.file)
            // Workloads exist only in Kubernetes. So a failure to read them is about the cluster, and not a machine.
            let concernsKubernetes = failure.kinds.contains(.workload)
            guard concernsFiles, !concernsKubernetes else { continue }
            let machine = LabSurvey.Item(.machine, failure.place, in: failure.place)
            add(ItemFinding(item: machine, doubt: .unknown(failure.reason)))
        }
    }

    /// Records the outdated entries of `mayDiffer`, which lists the differences that the user allows.
    ///
    /// A user may have listed a server's data files there, because the survey could not check them. If the survey now
    /// reads that server's data with a dump command, the entry is outdated. It is reported, but it still takes effect.
    private mutating func findOutdatedDeclarations(in before: LabSurvey, _ impact: Impact) {
        let serversCheckedByDump = before.items(.server).filter { $0.isDumped && !allowed.cover($0) }
        for server in serversCheckedByDump {
            let damagedFiles = before.items.filter { $0.isDataFile(of: server) && impact.hasHit($0) }
            let entries = Set(damagedFiles.flatMap(allowed.covering))
            guard !entries.isEmpty else { continue }
            outdatedDeclarations[server.label] = entries.sorted()
            usedDeclarations.formUnion(entries)
            // If the user allows every damaged file of a server to differ, that also allows the loss of its data.
            let isDataLossAllowed = damagedFiles.allSatisfy(allowed.cover)
            if isDataLossAllowed { declaredServers.insert(server.label) }
        }
    }
}

// MARK: - Putting each finding into its list

extension SurveyComparison {
    private mutating func add(_ findings: [ItemFinding]) {
        for finding in findings { add(finding) }
    }

    /// Adds a finding to exactly one list, such as ``differences`` or ``tolerated``.
    ///
    /// The list decides how the finding affects the verdict.
    private mutating func add(_ finding: ItemFinding) {
        let isCertainDifference = finding.doubt == nil
        let hasNoKnownChange = finding.changes.isEmpty
        if allows(finding) {
            // The user has allowed it with `mayDiffer`.
            declared.append(finding)
        } else if isEphemeral(finding.item) {
            // The data was in an `emptyDir`, which Kubernetes deletes together with its pod.
            tolerated.append(finding)
        } else if isCertainDifference {
            differences.append(finding)
        } else if hasNoKnownChange, baselines.cover(finding.item) {
            // The survey could not check the item, but a `baseline` command of the manifest does.
            checked.append(finding)
        } else {
            // Nothing shows whether the item is restored.
            unseen.append(finding)
        }
    }

    /// Records an item as unchecked, because too much of it changes by itself.
    private mutating func recordAsUnchecked(_ item: LabSurvey.Item, because masked: Masked) {
        let finding = ItemFinding(item: item, doubt: .masked(masked))
        let columns = masked.columns.map(Aspect.column)
        // If the user has listed every unchecked column under `mayDiffer`, the finding goes to `declared`, where it
        // does not affect the verdict.
        let areColumnsAllowed = !columns.isEmpty && columns.allSatisfy { allows($0, of: item) }
        if areColumnsAllowed {
            declared.append(finding)
        } else {
            add(finding)
        }
    }

    /// Records a loss that also happens in a quiet run, and so does not fail the case.
    ///
    /// Nothing is recorded if the case has not damaged the item, or if the user has listed the item under `mayDiffer`.
    private mutating func noteHarmlessLoss(_ loss: ItemChange, of item: LabSurvey.Item, _ impact: Impact) {
        guard impact.hasHit(item), !allows(item) else { return }
        excused.append(ItemFinding(item: item, changes: [loss]))
    }

    /// Whether `mayDiffer` allows all changes of a finding.
    ///
    /// The matching entries are added to ``usedDeclarations``.
    private mutating func allows(_ finding: ItemFinding) -> Bool {
        let item = finding.item
        if allows(item) { return true }
        // If a finding lists no changes, the item's content could not be checked. Treat that content as changed.
        let aspects = finding.changes.isEmpty ? [.content] : finding.changes.map(\.aspect)
        if aspects.allSatisfy({ allows($0, of: item) }) { return true }
        // In a large table, the rows were only counted, so their values are unchecked. The user can accept that with a
        // `mayDiffer` entry such as `db: only values of table events`.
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
        // An item such as a table may also differ if its server is allowed to lose all its data.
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
