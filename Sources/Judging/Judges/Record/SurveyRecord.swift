package import Surveys

/// The surveys of a case, and the quiet runs that it has used.
package struct SurveyRecord: Codable, Sendable {
    /// One survey taken after the recovery or the change.
    ///
    /// A case that goes on to run the scheduled jobs or to reboot may take a second survey afterwards.
    package struct Reading: Codable, Sendable {
        package let after: LabSurvey
        /// The number of seconds for which the case had used its sandbox at the time of this survey.
        let length: Double
        /// The period in which the case waited for missing services to start.
        let wait: Objection.Wait
        /// The quiet runs that were added to explain the differences in this survey.
        package var quietRuns: [QuietRun] = []
        /// The comparison of this survey with the first survey, made before any of ``quietRuns`` were added.
        ///
        /// It is kept to save time, and is not part of the record's JSON.
        package var comparison: SurveyComparison?

        private enum CodingKeys: CodingKey { case after, length, wait, quietRuns }

        package init(_ after: LabSurvey, length: Double, wait: Objection.Wait) {
            self.after = after
            self.length = length
            self.wait = wait
        }
    }

    /// The survey of the lab before the clients started.
    package let before: LabSurvey
    /// The short quiet runs that every case of this lab starts with, and that all cases share.
    package var plainRuns: [QuietRun]
    /// Surveys from during the case, which show which files the fault damaged.
    package var history = CaseHistory()
    /// Where the lab's files came from, such as a playbook; nil unless the case is an applied change.
    ///
    /// A change may alter settings, but must keep data. The origin of a file shows whether it is a setting or data.
    package var origins: Origins?
    /// The data that a drill restored from a backup before the change was applied; nil if no drill ran first.
    ///
    /// Quiet runs do not contain this data, so they cannot show which parts of it change by themselves.
    package var restored: RestoredData?
    /// The file paths that appear in the commands of the runbook's section.
    package var named: Targets?
    /// The data that the scheduled jobs save without the fault.
    package var savedBefore: SavedData?
    /// The data that the scheduled jobs save after the recovery.
    ///
    /// The jobs run only if the recovery has changed settings, accounts or roles. Otherwise this is nil.
    package var savedAfter: SavedData?
    /// The differences that first appeared while the scheduled jobs ran, after a recovery or after a change.
    package var jobDamage: [JobDamage]?
    /// Which units and containers have run; nil in older records.
    package var services: ServicesRecord?
    package var readings: [Reading] = []
    /// The file and line of each HTTP request in the section that a quiet run can repeat.
    package var plainRequests: [String] = []
    /// The file and line of each HTTP request in the section that a quiet run cannot repeat.
    package var otherRequests: [String] = []
    /// The total time that the surveys took, up to the survey after the recovery.
    package var seconds = 0.0
    /// The reason why the recovery must also be tested with a reboot, such as a changed setting.
    ///
    /// It is nil if a survey has shown that the recovery changed only data. Until then, a reboot is assumed to be
    /// needed.
    package var reasonToRestart: String? = "the machines' files were not read"

    package init(before: LabSurvey, plainRuns: [QuietRun]) {
        self.before = before
        self.plainRuns = plainRuns
    }

    /// Returns the shared quiet runs, and those that were added for this survey or for an earlier one.
    ///
    /// `index` is the position that the survey has in ``readings``, or will have once it is added.
    func quietRuns(for after: LabSurvey, at index: Int) -> [QuietRun] {
        let hasCaseRestartedSomething = before.hasRestarted(by: after)
        // A quiet run with a reboot may explain a difference only if the case has restarted something too.
        let sharedRuns = plainRuns.filter { hasCaseRestartedSomething || !$0.plan.restarts }
        let addedRuns = readings.prefix(index + 1).flatMap(\.quietRuns)
        var runs = sharedRuns + addedRuns
        if let restored {
            // The quiet runs never saw the restored data, so they must not excuse differences in it.
            for number in runs.indices { runs[number].churn.forget(restored) }
        }
        return runs
    }

    func churn(for after: LabSurvey, at index: Int) -> Churn {
        quietRuns(for: after, at: index).churn
    }

    /// The harmless effects of an applied change, such as a new table.
    ///
    /// It is nil unless the case is a change, and the lab was surveyed after it.
    package var harmlessEffects: HarmlessEffects? {
        guard let origins, let after = readings.first?.after else { return nil }
        return HarmlessEffects(from: before, to: after, origins: origins, churn: churn(for: after, at: 0))
    }

    /// The empty tables of a change, with what the first `count` surveys after it have seen of them.
    ///
    /// Any quiet run may explain a statement, since a program runs some at each start.
    func emptyTables(of kept: KeptData, readings count: Int = .max) -> EmptyTables {
        let runs = plainRuns + readings.flatMap(\.quietRuns)
        return EmptyTables(of: kept, in: readings.prefix(count).map(\.after), churn: runs.churn)
    }

    /// The apps whose own objects are all that an applied change has touched; nil if it has done more, or lost anything.
    package func changedApps(by rules: RecoveryRules, usersOfImages: [String] = []) -> ChangedApps? {
        guard let after = readings.first?.after else { return nil }
        let comparison = compare(after, at: 0, by: rules)
        guard !comparison.hasFindings, comparison.declared.isEmpty else { return nil }
        return harmlessEffects.flatMap { ChangedApps($0, usersOfImages: usersOfImages) }
    }

    /// Whether an applied change has lost data for certain.
    ///
    /// No later check can alter that verdict.
    package func hasFinalLoss(by rules: RecoveryRules) -> Bool {
        guard let after = readings.first?.after else { return false }
        return compare(after, at: 0, by: rules).hasFinalLoss
    }

    /// Whether a table differs in the first survey, and no trial in the base is due that could excuse a difference.
    func hasOtherRows(by rules: RecoveryRules) -> Bool {
        guard let after = readings.first?.after else { return false }
        return compare(after, at: 0, by: rules).differences.contains { $0.item.kind == .table }
            && remakeTrials(by: rules).isEmpty && !hasRewrittenFileOfPod(by: rules)
    }

    /// Whether the recovery changed the lab's set-up, which means its settings, accounts or roles.
    ///
    /// If so, the backup jobs and the answers of the services must be tested again. The result is false if the case has
    /// already failed, because it then needs no more tests.
    package func hasOtherSetUp(by rules: RecoveryRules) -> Bool {
        guard let after = readings.first?.after else { return false }
        let comparison = compare(after, at: 0, by: rules)
        guard !alreadyFailsCase(comparison) else { return false }
        // An allowed difference in a setting or an account can still break a backup job or a service.
        let allowedFindings = comparison.declared
        if allowedFindings.contains(where: Self.isChangeOfSetUp) { return true }
        return SetUpChange(from: before, to: after, churn: churn(for: after, at: 0)).altersTheLab
    }

    private static func isChangeOfSetUp(_ finding: SurveyComparison.ItemFinding) -> Bool {
        let dataKinds: [LabSurvey.Kind] = [
            .table, .sequence, .keyspace, .dump, .repository, .folder, .volume, .application,
        ]
        return !dataKinds.contains(finding.item.kind) && !finding.changes.isEmpty
    }

    private func alreadyFailsCase(_ comparison: SurveyComparison) -> Bool {
        comparison.differences.contains { $0.isFinal(named: named) }
    }

    /// Whether the recovery changed the owner or the permissions of any item, such as a file.
    ///
    /// If so, the answers of the services must be tested again. The result is false if the case has already failed,
    /// because it then needs no more tests.
    package func hasOtherPermissions(by rules: RecoveryRules) -> Bool {
        guard let after = readings.first?.after else { return false }
        let comparison = compare(after, at: 0, by: rules)
        guard !alreadyFailsCase(comparison) else { return false }
        let idsAndFacts = after.items.map { ($0.id, $0.facts) }
        let factsAfterRecovery = Dictionary(idsAndFacts) { first, _ in first }
        return before.items.contains { old in
            guard let facts = factsAfterRecovery[old.id] else { return false }
            return facts["owner"] != old.facts["owner"] || facts["mode"] != old.facts["mode"]
        }
    }

    /// Returns the trials that show whether the files that a change has overwritten hold data.
    package func remakeTrials(by rules: RecoveryRules) -> [RemakeTrial] {
        let isChange = origins != nil
        let followsRestore = restored != nil
        let haveTrialsRun = origins?.remadeFiles != nil
        guard isChange, !followsRestore, !haveTrialsRun else { return [] }
        let differences = readings.indices.flatMap { index in
            compare(readings[index].after, at: index, by: rules).differences
        }
        return RemakeTrial.all(for: differences, in: before)
    }

    /// Whether a file on a claim has other content, which its program may write whenever its pod is replaced.
    package func hasRewrittenFileOfPod(by rules: RecoveryRules) -> Bool {
        readings.indices.contains { compare(readings[$0].after, at: $0, by: rules).hasRewrittenFileOnClaim }
    }

    /// Files that a service creates again no longer count as data, so the cached comparisons are cleared.
    package mutating func add(remadeFiles: Set<String>) {
        origins?.remadeFiles = remadeFiles
        for index in readings.indices { readings[index].comparison = nil }
    }

    /// A service that has ended well is no longer missed, so the cached comparison is then out of date.
    package mutating func add(servicesAfterBoot statuses: [ServiceStatus]) {
        let endedEarlier = services?.ended
        services?.afterBoot = statuses
        if services?.ended != endedEarlier, let last = readings.indices.last {
            readings[last].comparison = nil
        }
    }

    /// The lab was healthy by this time.
    package var lastReadingBegan: Double? { readings.last?.wait.span.lowerBound }

    /// Compares a survey that is not yet in ``readings`` with the first survey.
    package func compare(_ after: LabSurvey, by rules: RecoveryRules) -> SurveyComparison {
        compare(after, at: readings.count, by: rules)
    }

    /// Compares the survey at a position in ``readings`` with the first survey, using the quiet runs so far.
    func compare(_ after: LabSurvey, at index: Int, by rules: RecoveryRules) -> SurveyComparison {
        if let cached = cachedComparison(at: index) { return cached }
        var comparison = compareUsingQuietRuns(after, at: index, by: rules)
        // The data may be complete, but less safe than before.
        comparison.addProtection(from: before, to: after)
        return comparison
    }

    /// An added quiet run makes the cache out of date, because that run may explain some of the differences.
    private func cachedComparison(at index: Int) -> SurveyComparison? {
        let hasAddedQuietRuns = readings.contains { !$0.quietRuns.isEmpty }
        guard index < readings.count, !hasAddedQuietRuns else { return nil }
        return readings[index].comparison
    }

    private func compareUsingQuietRuns(_ after: LabSurvey, at index: Int, by rules: RecoveryRules)
        -> SurveyComparison
    {
        let allRuns = quietRuns(for: after, at: index)
        let runsWithoutRequests = allRuns.filter { !$0.plan.repeatsRequests }
        let withoutRequests = compare(after, at: index, by: rules, churn: runsWithoutRequests.churn)
        guard allRuns.contains(where: \.plan.repeatsRequests) else { return withoutRequests }
        let withRequests = compare(after, at: index, by: rules, churn: allRuns.churn)
        // If an HTTP request of the section destroys data, a quiet run that sends it shows the same damage. That must
        // not excuse the damage. So requests can explain only a few changed table cells, such as a counter of visits.
        return withoutRequests.explained(by: withRequests)
    }

    /// After a change, only the data is compared; after a recovery, the settings are compared too.
    private func compare(_ after: LabSurvey, at index: Int, by rules: RecoveryRules, churn: Churn)
        -> SurveyComparison
    {
        let isLaterSurvey = index > 0
        if let origins {
            var kept = KeptData(from: before, to: after, origins: origins, churn: churn)
            if isLaterSurvey { addServicesIfRebooted(by: after, to: &kept, churn: churn) }
            return SurveyComparison(of: kept, churn: churn, allowing: rules.mayDiffer)
        }
        var history = history
        history.destroyed = rules.destroyed
        // The backup jobs may run between the survey right after the recovery and a later survey.
        history.isBackedUpAgain = isLaterSurvey
        return SurveyComparison(
            from: before, to: after, churn: churn, allowing: rules.mayDiffer, baselines: rules.baselines,
            history: history)
    }

    /// A service that ran after the change must run again after the reboot, unless it ends by itself.
    private func addServicesIfRebooted(by laterSurvey: LabSurvey, to kept: inout KeptData, churn: Churn) {
        var afterChange = readings[0].after
        guard afterChange.hasBooted(by: laterSurvey) else { return }
        let ended = services?.ended ?? []
        afterChange.items.removeAll { ended.contains($0.label) }
        kept.addServices(of: afterChange, booted: laterSurvey, churn: churn)
    }
}
