import Findings

/// Compares two surveys to find what the lab has lost and what is restored.
package struct SurveyComparison: Sendable {
    /// The items that differ from the first survey, the most important first.
    package private(set) var differences: [ItemFinding] = []
    /// The damaged items whose restore could not be checked, such as a file that is too large to read.
    package private(set) var unseen: [ItemFinding] = []
    /// The findings that `mayDiffer` allows.
    package private(set) var declared: [ItemFinding] = []
    /// The losses that do not fail the case: logs, caches, backups and the data of an `emptyDir`.
    package private(set) var tolerated: [ItemFinding] = []
    /// The losses that do not fail the case, because they also happen in a quiet run.
    package private(set) var excused: [ItemFinding] = []
    /// Notes for the user about accepted changes, such as rows that also change in a quiet run.
    package private(set) var allowances: [String] = []
    /// Whether the runbook's own HTTP requests, such as a `curl`, have changed too many table cells.
    package private(set) var isHarmedByRequests = false
    private var surelyChangedIDs: Set<String> = []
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
    /// By the label of a server, the entries that allow all its data files to differ.
    private var entriesAllowingAllLoss: [String: [String]] = [:]
    /// The items of the first survey that the second survey could not read, so it is unknown whether they still exist.
    private var unreadable: [LabSurvey.Item] = []
    private var idsEndedWithTheirPods: Set<String> = []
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
    package init(of kept: KeptData, churn: Churn, allowing patterns: [String]) {
        self.init(from: kept.before, to: kept.after, churn: churn, allowing: patterns)
        acceptRepeatedRowsAndNewVersions(in: kept)
        add(kept.findings)
        differences = differences.mostTellingFirst
        changeOnAMachine = unreadReason ?? kept.changeOnAMachine
        changedSetting = kept.changedSetting
    }

    private mutating func acceptRepeatedRowsAndNewVersions(in kept: KeptData) {
        let found = differences
        differences = []
        for var finding in found {
            finding.changes.removeAll { $0.aspect == .repeats }
            guard !finding.changes.isEmpty else { continue }
            if finding.isOfRecords, !finding.hasShrunk, let row = finding.soleRow,
                let new = kept.after.items(.table).first(where: { $0.id == finding.item.id })
            {
                finding.columnOfNewVersion = kept.newVersion.column(
                    ofRow: row, in: finding.item, becoming: new)
            }
            add(finding, isHarmless: finding.columnOfNewVersion != nil)
        }
    }

    /// Adds a finding for each replica, subscription, WAL archive and certificate that no longer works.
    ///
    /// These findings count even if the same thing stops working in a quiet run.
    package mutating func addProtection(from before: LabSurvey, to after: LabSurvey) {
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
            finding.isOfRecords || !surelyChangedIDs.contains(finding.item.id)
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

    /// Whether a change has lost data in a way that no wait, no trial and no quiet run can excuse.
    package var hasFinalLoss: Bool { differences.contains(where: \.isFinalLoss) }

    package var hasRewrittenFileOnClaim: Bool {
        (differences + unseen).contains { finding in
            finding.item.kind == .file && finding.item.within.hasPrefix("volume of claim ")
                && finding.changes.first != .gone
        }
    }

    /// Whether every difference may go away after a wait, for example because a service is still starting.
    package var mayAllPass: Bool { differences.allSatisfy(\.mayPass) }

    /// A reason to check the lab with a reboot, if a survey could not read something; otherwise nil.
    ///
    /// A part of the lab that was not read may have changed in a way that shows only after a boot.
    private var unreadReason: String? { unread.first.map { "this was not read: \($0)" } }
}

// MARK: - The steps of a comparison

extension SurveyComparison {
    private mutating func recordEffectsOfCase(on before: LabSurvey, _ impact: Impact) {
        idsEndedWithTheirPods = impact.endedWithTheirPods
        destroyed = impact.destroyedIDs
        emptyData = impact.emptyData(in: before)
        changeOnAMachine = unreadReason ?? impact.changeOnAMachine
        changedSetting = impact.changedSetting()
    }

    private mutating func collectFindings(from before: LabSurvey, to after: LabSurvey, _ impact: Impact) {
        findOutdatedDeclarations(in: before, impact)
        compareItems(of: SurveyPair(before: before, after: after, impact: impact))
        findLostCachesAndBackups(impact)
        add(impact.maskedFolders)
        add(before.secondPrimaries(in: after))
        add(HiddenData.findings(afterRecoveryFrom: before, to: after, churn: churn))
        findChangedPackageFiles(in: after, impact.history)
        findUnreadFiles(in: before)
    }

    private mutating func rankFindings(from before: LabSurvey, to after: LabSurvey, _ impact: Impact) {
        differences.addDetails(from: before, to: after, impact)
        differences = differences.mostTellingFirst
        unseen = unseen.mostTellingFirst
    }

    private mutating func recordTouchedItems(_ impact: Impact) {
        let certainlyDamagedItems = differences.map(\.item).filter(impact.isSurelyHit)
        let changedPackageFileIDs = impact.history.afterFault.changedPackageFiles
        surelyChangedIDs = changedPackageFileIDs.union(certainlyDamagedItems.map(\.id))
    }
}

// MARK: - Comparing the items

extension SurveyComparison {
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
        // An item such as a search index is built from other data. So it counts as changing by itself.
        let managedItems = surveys.before.items.filter { $0.about["managed"] != nil }
        churning += managedItems.map(\.id)
    }

    private mutating func check(_ old: LabSurvey.Item, in surveys: SurveyPair) {
        let impact = surveys.impact
        let new = impact.last[old.id]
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

    private mutating func recordAsChangingByItself(_ item: LabSurvey.Item) { churning.append(item.id) }

    private mutating func recordMissing(_ old: LabSurvey.Item, in surveys: SurveyPair) {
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
        guard !surveys.impact.isGoneWithItsFolder(old) else { return }
        if surveys.isRenamed(old) {
            add(ItemFinding(item: old, doubt: .renamed))
        } else {
            add(ItemFinding(item: old, changes: [ItemChange(missing: old)]))
        }
    }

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

    private mutating func compare(_ old: LabSurvey.Item, with new: LabSurvey.Item, _ impact: Impact) {
        let new = new.rows == old.rows ? new : new.without(impact.pushes, since: old)
        let comparison = ItemComparison(old: old, new: new, ignoring: impact.mask(of: old))
        updateStatistics(with: comparison)
        let changes = comparison.changes
        guard !changes.isEmpty else { return recordUnchanged(comparison, impact) }

        let withoutAllowedChanges = ignoringWhatMayDiffer(in: comparison, changes: changes)
        let forbiddenChanges = withoutAllowedChanges.changes
        guard forbiddenChanges.isEmpty else {
            return recordChanged(withoutAllowedChanges, changes: forbiddenChanges, impact)
        }

        let rows = comparison.rows
        declared.append(
            ItemFinding(item: old, changes: changes, rewrite: rows?.rewrite, soleRow: rows?.soleRow))
        // If only a property such as the file mode differs, and the user allows that, the item still counts as restored.
        let hasContentChanged = changes.contains { Self.contentAspects.contains($0.aspect) }
        if !hasContentChanged { recordUnchanged(withoutAllowedChanges, impact) }
    }

    private static let contentAspects: Set<Aspect> = [
        .content, .fact("size"), .fact("target"), .rows, .lines,
    ]

    private mutating func updateStatistics(with comparison: ItemComparison) {
        let old = comparison.old
        compared[old.kind.rawValue, default: 0] += 1
        if let count = old.count, count > 0 { compared[old.kind.member, default: 0] += count }
        if comparison.isOnlyCounted { onlyCounted.append(old.id) }
        let isPartlyIgnored = comparison.ignoring != Churn.Changes()
        if isPartlyIgnored { recordAsChangingByItself(old) }
    }

    private mutating func ignoringWhatMayDiffer(in comparison: ItemComparison, changes: [ItemChange])
        -> ItemComparison
    {
        let item = comparison.old
        let allowedAspects = Self.aspectsToLookUp(for: changes, of: item).filter { allows($0, of: item) }
        var result = comparison.alsoIgnoring(allowedAspects)
        if case let rows = allowed.coveringRows(of: item), !rows.isEmpty {
            usedDeclarations.formUnion(rows.values.joined())
            result = ItemComparison(
                old: item.without(rows: Set(rows.keys)), new: result.new, ignoring: result.ignoring)
        }

        guard let updatedColumns = result.rows?.rewrite?.columns, allows(.values, of: item) else {
            return result
        }
        // The user has allowed new values in this table, so ignore the updated columns. The other columns, such as
        // `id`, are still compared, so a deleted row is still noticed.
        return result.alsoIgnoring(updatedColumns.map(Aspect.column))
    }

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

    /// A Git server such as Gitea has a table with one row for each repository, and updates that row at each push.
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
        finding.rewrite = comparison.rows?.rewrite
        finding.soleRow = comparison.rows?.soleRow
        if changes.count == 1, case .behind(let was, let now) = changes[0],
            let cached = old.about["cached"].flatMap({ Int($0) }), Double(was) - Double(now) < Double(cached)
        {
            finding.doubt = .undecided("but its server does not show how many of those it had only cached")
        }
        add(finding)
    }

    private static func isExplainedByPushes(_ inStableColumns: ItemComparison, _ impact: Impact) -> Bool {
        // A push only updates columns such as `updated_at`. It cannot explain a change in any other column.
        guard inStableColumns.changes.isEmpty else { return false }
        let inAllColumns = ItemComparison(old: inStableColumns.old, new: inStableColumns.new)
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
        if let tooManyIgnoredRows = comparison.masked {
            let wasDamagedByCase = impact.hasHit(old)
            if wasDamagedByCase { return add(ItemFinding(item: old, doubt: .masked(tooManyIgnoredRows))) }
            allowances.append(
                "In `\(old.label)`, \(tooManyIgnoredRows.words). Damage to them is not noticed.")
        }
        if impact.needsProofOfRestore(comparison) { recordWhetherRestored(comparison, impact) }
    }

    /// These notes do not affect the verdict.
    private mutating func noteIgnoredRows(of comparison: ItemComparison, _ impact: Impact) {
        let old = comparison.old
        if let rowsOrLines = comparison.rows ?? comparison.lines {
            allowances += rowsOrLines.allowances.map { $0.words(for: old) }
        }
        // A text file whose lines are not compared at all needs no note about missing lines.
        let areAllLinesIgnored = comparison.ignoring.aspects.contains(.lines)
        if areAllLinesIgnored { return }
        if let loss = comparison.goneRows { noteHarmlessLoss(loss, of: old, impact) }
    }

    private mutating func recordWhetherRestored(_ comparison: ItemComparison, _ impact: Impact) {
        let old = comparison.old
        if let whyUnchecked = comparison.doubt { return add(ItemFinding(item: old, doubt: whyUnchecked)) }
        // A folder whose files are compared one by one is left out, because it proves nothing about its files.
        if !old.isFolderOfSeparateItems { back.append(old) }
        if impact.hasLostModificationTime(comparison) { retimed.append(old) }
    }
}

// MARK: - Other checks

extension SurveyComparison {
    private mutating func findLostCachesAndBackups(_ impact: Impact) {
        for loss in impact.lostCachesAndBackups { add(loss.finding, isHarmless: !loss.failsCase) }
    }

    /// Changes from before the fault do not count, nor do changes that also happen in a quiet run.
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

    /// If the first survey could not read a machine's files, it is not known which of them the case has damaged.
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

    /// A user may have listed a server's data files because the survey could not check them.
    ///
    /// If a dump now checks that data, the entry is outdated. It is reported, but it still takes effect.
    private mutating func findOutdatedDeclarations(in before: LabSurvey, _ impact: Impact) {
        let serversCheckedByDump = before.items(.server).filter { $0.isDumped && !allowed.cover($0) }
        for server in serversCheckedByDump {
            let damagedFiles = before.items.filter { $0.isDataFile(of: server) && impact.hasHit($0) }
            let entries = Set(damagedFiles.flatMap(allowed.covering))
            guard !entries.isEmpty else { continue }
            outdatedDeclarations[server.label] = entries.sorted()
            usedDeclarations.formUnion(entries)
            let isDataLossAllowed = damagedFiles.allSatisfy(allowed.cover)
            if isDataLossAllowed { entriesAllowingAllLoss[server.label] = entries.sorted() }
        }
    }
}

// MARK: - Putting each finding into its list

/// A finding about an item, with what only the whole comparison knows of it.
private struct PlacedFinding: Finding {
    let finding: SurveyComparison.ItemFinding
    let isInBase: Bool
    let isHarmless: Bool
    /// The entries that allow the item's server to lose all its data.
    let entriesOfServer: [String]

    var subject: String { finding.item.label }
    var isCertain: Bool { finding.doubt == nil }

    func entries(among declared: Declarations) -> [String] {
        let ofItem = declared.covering(finding.item) + entriesOfServer
        guard ofItem.isEmpty else { return ofItem }
        for aspects in aspectsToAllow {
            let entries = aspects.map { declared.covering($0, of: finding.item) }
            if !entries.contains([]) { return entries.flatMap(\.self) }
        }
        return []
    }

    /// Each of these lists allows the finding, if the user has an entry for every aspect in it.
    private var aspectsToAllow: [[Aspect]] {
        // If a finding lists no changes, the item's content could not be checked. Treat that content as changed.
        let changed = finding.changes.isEmpty ? [.content] : finding.changes.map(\.aspect)
        switch finding.doubt {
        case .masked(let masked) where !masked.columns.isEmpty:
            return [masked.columns.map(Aspect.column), changed]
        // The rows of a large table were only counted, which `db: only values of table events` accepts.
        case .onlyCounted where finding.item.kind == .table: return [changed, [.values]]
        default: return [changed]
        }
    }
}

extension SurveyComparison {
    private mutating func add(_ findings: [ItemFinding]) {
        for finding in findings { add(finding) }
    }

    /// Adds a finding to the one list that its fate names.
    private mutating func add(_ finding: ItemFinding, isInBase: Bool = false, isHarmless: Bool = false) {
        let item = finding.item
        let isEphemeral = isEphemeral(item)
        let isCheckedByCommand = finding.doubt != nil && finding.changes.isEmpty && baselines.cover(item)
        let placed = PlacedFinding(
            finding: finding, isInBase: isInBase, isHarmless: isHarmless || isEphemeral || isCheckedByCommand,
            entriesOfServer: item.server.flatMap { entriesAllowingAllLoss[$0] } ?? [])

        let fate = Fate(of: placed, among: allowed)
        usedDeclarations.formUnion(fate.entries)
        switch fate {
        case .inBase: excused.append(finding)
        case .declared: declared.append(finding)
        case .harmless:
            if isHarmless || isEphemeral { tolerated.append(finding) } else { checked.append(finding) }
        case .unchecked: unseen.append(finding)
        case .harm: differences.append(finding)
        }
    }

    /// A loss that the user has allowed needs no note.
    private mutating func noteHarmlessLoss(_ loss: ItemChange, of item: LabSurvey.Item, _ impact: Impact) {
        if impact.hasHit(item), !allows(item) {
            add(ItemFinding(item: item, changes: [loss]), isInBase: true)
        }
    }

    /// The entries that match are added to ``usedDeclarations``, here and in the next function.
    private mutating func allows(_ item: LabSurvey.Item) -> Bool {
        let entries = allowed.covering(item)
        usedDeclarations.formUnion(entries)
        return !entries.isEmpty || item.server.flatMap { entriesAllowingAllLoss[$0] } != nil
    }

    private mutating func allows(_ aspect: Aspect, of item: LabSurvey.Item) -> Bool {
        let entries = allowed.covering(aspect, of: item)
        usedDeclarations.formUnion(entries)
        return !entries.isEmpty
    }

    private func isEphemeral(_ item: LabSurvey.Item) -> Bool {
        let ids: [String?] = [item.id, item.parentID, item.server]
        return !idsEndedWithTheirPods.isDisjoint(with: ids.compactMap(\.self))
    }
}
