/// Compares two surveys to find what the lab has lost and what is restored.
///
/// An item is "hit" if the fault or the runbook has deleted, replaced or overwritten it.
package struct SurveyComparison: Sendable {
    /// The items that differ from the first survey, the most important first.
    package private(set) var differences: [ItemFinding] = []
    /// The damaged items whose restore could not be checked, such as a file that is too large to read.
    package private(set) var unseen: [ItemFinding] = []
    /// The findings that the case allows with `mayDiffer`.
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
    /// The labels of the damaged databases, volumes and folders, if none of them held any data.
    ///
    /// Restoring an empty database proves nothing.
    package private(set) var emptyData: [String] = []
    /// The entries of `mayDiffer` that have allowed something.
    package private(set) var usedDeclarations: Set<String> = []
    /// The outdated entries of `mayDiffer`, by server label.
    ///
    /// Such an entry names a server's data files. It is outdated because a dump now checks that data.
    package private(set) var outdatedDeclarations: [String: [String]] = [:]
    /// The programs that could not be dumped before the fault.
    let failedDumps: [LabSurvey.Unread]
    /// The labels of the servers that may lose their data, because `mayDiffer` names all their damaged files.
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
    /// A quiet run never excuses these findings.
    package mutating func addProtection(from before: LabSurvey, to after: LabSurvey) {
        // A machine counts as retired if it differs, and the user has allowed that with `mayDiffer`.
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
    /// Rows can always expire by themselves. Any other difference may be chance only if the case has not touched the item.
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

    /// Whether a problem may go away after a wait, for example because a service is still starting.
    package var mayPass: Bool { isIncomplete || differences.contains(where: \.mayPass) }

    /// Whether every difference may go away after a wait, for example because a service is still starting.
    package var mayAllPass: Bool { differences.allSatisfy(\.mayPass) }

    /// This comparison without the checks that apply only to manifests with `schema: 4` or later.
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
        add(impact.maskedFolders)
        add(before.secondPrimaries(in: after))
        findChangedPackageFiles(in: after, impact.history)
        findUnreadFiles(in: before)
    }

    /// Sorts the findings so that the most important come first.
    private mutating func rankFindings(from before: LabSurvey, to after: LabSurvey, _ impact: Impact) {
        differences.addDetails(from: before, to: after, impact)
        differences = differences.mostTellingFirst
        unseen = unseen.mostTellingFirst
    }

    /// Stores in ``touched`` the items that the case has certainly changed.
    private mutating func recordTouchedItems(_ impact: Impact) {
        let surelyHit = differences.map(\.item).filter(impact.isSurelyHit)
        touched = impact.history.afterFault.changedPackageFiles.union(surelyHit.map(\.id))
    }
}

// MARK: - Comparing the items

extension SurveyComparison {
    /// Looks for each item of the first survey in the second survey, and records the results.
    private mutating func compareItems(of surveys: SurveyPair) {
        let itemsByKind = Dictionary(grouping: surveys.before.items, by: \.kind)
        // `allCases` lists servers and tables before files. `compareServerFile` needs their results.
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
        if impact.excuses(old) {
            recordAsChangingByItself(old)
        } else if impact.alsoDisappearsInQuietRuns(old) {
            recordAsChangingByItself(old)
            let isMissingOnItsOwn = new == nil && !impact.isGoneWithItsFolder(old)
            if isMissingOnItsOwn { excuse(ItemChange(missing: old), of: old, impact) }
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
        let mayOnlyBeUnread = surveys.after.mayLack(old, unlike: surveys.before)
        if mayOnlyBeUnread {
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
            compareRemainingServerFile(old, with: new, of: server)
            return
        }
        guard !old.isOutsideDataFolders else { return }
        // A server may delete its own files. That is no loss if the server still returns the same data.
        let wasServerAsked = impact.last[server.id] != nil
        if !wasServerAsked || hasDifference(inDataOfServer: old.server) {
            add(ItemFinding(item: old, changes: [.gone]))
        }
    }

    private func hasDifference(inDataOfServer label: String?) -> Bool {
        differences.contains { $0.item.server == label }
    }

    /// Checks that a server's file or folder has kept its properties, such as owner and mode.
    private mutating func compareRemainingServerFile(
        _ old: LabSurvey.Item, with new: LabSurvey.Item, of server: LabSurvey.Item
    ) {
        // A file of a server with a dump command may hold a private key. So it is checked even outside the data folders.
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
        // If only a property such as the mode has changed, the report must still say whether the content is restored.
        let hasOtherContent = changes.contains { Self.contentAspects.contains($0.aspect) }
        if !hasOtherContent { recordUnchanged(withoutAllowedChanges, impact) }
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
        // `mayDiffer` allows updates in this table. Key columns such as `id` are still compared, to find deleted rows.
        return result.alsoIgnoring(updatedColumns.map(Aspect.column))
    }

    /// Lists what to look up in `mayDiffer`: each aspect that has changed, such as a file's mode, and all table columns.
    private static func aspectsToLookUp(for changes: [ItemChange], of item: LabSurvey.Item) -> [Aspect] {
        var aspects: [Aspect] = []
        for change in changes {
            aspects.append(change.aspect)
            // If a file's content may differ, its lines may differ too.
            if change.aspect == .content { aspects.append(.lines) }
        }
        return aspects + (item.columns ?? []).map(Aspect.column)
    }

    /// Adds a finding for a changed item, unless Git pushes explain the changes.
    private mutating func recordChanged(_ comparison: ItemComparison, changes: [ItemChange], _ impact: Impact)
    {
        let old = comparison.old
        let inStableColumns = comparison.ignoringChangingColumns
        if Self.isExplainedByPushes(inStableColumns, impact) {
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

    /// Whether Git pushes explain all changed rows of a table.
    ///
    /// At each push, Gitea updates the row of that repository. So one row may differ for each repository with new commits.
    ///
    /// - Parameter inStableColumns: The comparison of the table without the columns that change in quiet runs.
    private static func isExplainedByPushes(_ inStableColumns: ItemComparison, _ impact: Impact) -> Bool {
        guard inStableColumns.changes.isEmpty else { return false }
        let inAllColumns = ItemComparison(old: inStableColumns.old, new: inStableColumns.new)
        guard let changedRowCount = inAllColumns.rows?.lost else { return false }
        return changedRowCount <= impact.grownRepositories
    }

    /// Records an item in which no difference was found.
    private mutating func recordUnchanged(_ comparison: ItemComparison, _ impact: Impact) {
        let old = comparison.old
        noteAcceptedRowChanges(of: comparison, impact)
        // Rows that change by themselves were ignored. If too many were ignored, damage could go unnoticed.
        if let tooManyIgnoredRows = comparison.masked {
            if impact.hasHit(old) { return add(tooManyIgnoredRows, in: old) }
            allowances.append(
                "In `\(old.label)`, \(tooManyIgnoredRows.words). Damage to them is not noticed.")
        }
        if impact.needsProofOfRestore(comparison) { recordWhetherRestored(comparison, impact) }
    }

    /// Tells the user which changes of rows or lines were accepted because they also happen in quiet runs.
    private mutating func noteAcceptedRowChanges(of comparison: ItemComparison, _ impact: Impact) {
        let old = comparison.old
        if let rowsOrLines = comparison.rows ?? comparison.lines {
            allowances += rowsOrLines.allowances.map { $0.words(for: old) }
        }
        let areAllLinesIgnored = comparison.ignoring.aspects.contains(.lines)
        if !areAllLinesIgnored, let loss = comparison.goneRows { excuse(loss, of: old, impact) }
    }

    /// Records a damaged item as restored, unless too little of it could be compared.
    private mutating func recordWhetherRestored(_ comparison: ItemComparison, _ impact: Impact) {
        let old = comparison.old
        if let doubt = comparison.doubt { return add(ItemFinding(item: old, doubt: doubt)) }
        // A folder may be back without its files, so those files are checked one by one.
        if !old.isFolderOfSeparateItems { back.append(old) }
        if impact.hasLostModificationTime(comparison) { retimed.append(old) }
    }
}

// MARK: - Other checks

extension SurveyComparison {
    /// Records each log, cache and backup that has lost files.
    ///
    /// Most of these losses are only warnings, and go to ``tolerated``.
    private mutating func findLostCachesAndBackups(_ impact: Impact) {
        for loss in impact.lostCachesAndBackups {
            let isOnlyWarning = !loss.failsCase && !allowed.cover(loss.finding.item)
            if isOnlyWarning {
                tolerated.append(loss.finding)
            } else {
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
    /// On such a machine, it is not known which files the case has hit.
    private mutating func findUnreadFiles(in before: LabSurvey) {
        for failure in before.unread {
            let concernsFiles = failure.kinds.contains(.file)
            let concernsKubernetes = failure.kinds.contains(.workload)
            guard concernsFiles, !concernsKubernetes else { continue }
            let machine = LabSurvey.Item(.machine, failure.place, in: failure.place)
            add(ItemFinding(item: machine, doubt: .unknown(failure.reason)))
        }
    }

    /// Finds the outdated entries of `mayDiffer`.
    ///
    /// An entry for a server's data files is outdated once a dump can check that data.
    private mutating func findOutdatedDeclarations(in before: LabSurvey, _ impact: Impact) {
        let serversCheckedByDump = before.items(.server).filter { $0.isDumped && !allowed.cover($0) }
        for server in serversCheckedByDump {
            let damagedFiles = before.items.filter { $0.isDataFile(of: server) && impact.hasHit($0) }
            let entries = Set(damagedFiles.flatMap(allowed.covering))
            guard !entries.isEmpty else { continue }
            outdatedDeclarations[server.label] = entries.sorted()
            usedDeclarations.formUnion(entries)
            // The entries are outdated, but they still allow the loss.
            let mayLoseItsData = damagedFiles.allSatisfy(allowed.cover)
            if mayLoseItsData { declaredServers.insert(server.label) }
        }
    }
}

// MARK: - Putting each finding into its list

extension SurveyComparison {
    private mutating func add(_ findings: [ItemFinding]) {
        for finding in findings { add(finding) }
    }

    /// Puts a finding into the one list that says what it means for the verdict.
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
    private mutating func add(_ masked: Masked, in item: LabSurvey.Item) {
        let finding = ItemFinding(item: item, doubt: .masked(masked))
        let columns = masked.columns.map(Aspect.column)
        // The user can accept this by naming all the unchecked columns in `mayDiffer`.
        let areColumnsAllowed = !columns.isEmpty && columns.allSatisfy { allows($0, of: item) }
        if areColumnsAllowed {
            declared.append(finding)
        } else {
            add(finding)
        }
    }

    /// Records a loss that also happens in a quiet run, and so does not fail the case.
    ///
    /// Only damaged items are recorded. Items named in `mayDiffer` are skipped.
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
        // An empty `changes` means that the content was not checked. Treat that as changed content.
        let aspects = finding.changes.isEmpty ? [.content] : finding.changes.map(\.aspect)
        if aspects.allSatisfy({ allows($0, of: item) }) { return true }
        // A large table's values were never read. `mayDiffer` can accept that by allowing `.values`.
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
