package import Surveys

/// The surveys of a case, and the quiet runs that it has used.
package struct SurveyRecord: Codable, Sendable {
    /// A survey after the recovery, or after the boot that follows it.
    package struct Reading: Codable, Sendable {
        package let after: LabSurvey
        /// For how many seconds the case has had its sandbox by then.
        let length: Double
        /// The time in which missing services could have started.
        let wait: Objection.Wait
        /// The quiet runs that were asked because something differs in it.
        package var quietRuns: [QuietRun] = []
        /// What the phase has found with the plain quiet runs; it only saves the time to compare again.
        package var comparison: SurveyComparison?

        private enum CodingKeys: CodingKey { case after, length, wait, quietRuns }

        package init(_ after: LabSurvey, length: Double, wait: Objection.Wait) {
            self.after = after
            self.length = length
            self.wait = wait
        }
    }

    /// The lab before the clients started.
    package let before: LabSurvey
    /// The quiet runs that the case has had from its start.
    package var plainRuns: [QuietRun]
    /// What shows which files the fault has hit.
    package var history = CaseHistory()
    /// Around a change, what tells settings from data; nil for a recovery, which must keep both.
    package var origins: Origins?
    /// What a restore has brought before a change, so that no quiet run has had it.
    package var restored: RestoredData?
    /// The paths in the section's commands.
    package var named: Targets?
    /// What the scheduled jobs save without the fault, and after a recovery that has changed the lab's set-up.
    package var savedBefore: SavedData?, savedAfter: SavedData?
    /// What has begun to differ while those jobs ran, or those after a change.
    package var jobDamage: [JobDamage]?
    package var readings: [Reading] = []
    /// The file and line of each HTTP request in the section: those that a quiet run repeats, and the others.
    package var plainRequests: [String] = [], otherRequests: [String] = []
    /// How long all reading has taken, up to the survey after the recovery.
    package var seconds = 0.0
    /// Why the recovery may not survive a boot; nil once a survey has shown that nothing on a machine has changed.
    package var reasonToRestart: String? = "the machines' files were not read"

    package init(before: LabSurvey, plainRuns: [QuietRun]) {
        self.before = before
        self.plainRuns = plainRuns
    }

    /// The quiet runs that count for a survey, which is or will be the reading of this number.
    func quietRuns(for after: LabSurvey, at index: Int) -> [QuietRun] {
        let restarts = before.hasRestarted(by: after)
        var runs =
            plainRuns.filter { restarts || !$0.plan.restarts }
            + readings.prefix(index + 1).flatMap(\.quietRuns)
        if let restored {
            for number in runs.indices { runs[number].churn.forget(restored) }
        }
        return runs
    }

    func churn(for after: LabSurvey, at index: Int) -> Churn {
        quietRuns(for: after, at: index).churn
    }

    /// What a change has done by the time of the first reading, besides its losses; nil for a recovery.
    package var harmlessEffects: HarmlessEffects? {
        guard let origins, let after = readings.first?.after else { return nil }
        return HarmlessEffects(from: before, to: after, origins: origins, churn: churn(for: after, at: 0))
    }

    /// Whether a recovery that may still pass has changed settings, accounts or roles.
    package func hasOtherSetUp(by rules: RecoveryRules) -> Bool {
        guard let after = readings.first?.after else { return false }
        let found = compare(after, at: 0, by: rules)
        guard !found.differences.contains(where: { $0.isFinal(named: named) }) else { return false }
        let ofData: [LabSurvey.Kind] = [
            .table, .sequence, .keyspace, .dump, .repository, .folder, .volume, .application,
        ]
        return found.declared.contains { !ofData.contains($0.item.kind) && !$0.changes.isEmpty }
            || SetUpChange(from: before, to: after, churn: churn(for: after, at: 0)).altersTheLab
    }

    /// Whether a recovery that may still pass has given anything another owner or another mode.
    package func hasOtherPermissions(by rules: RecoveryRules) -> Bool {
        guard let after = readings.first?.after else { return false }
        let found = compare(after, at: 0, by: rules)
        guard !found.differences.contains(where: { $0.isFinal(named: named) }) else { return false }
        let later = Dictionary(after.items.map { ($0.id, $0.facts) }) { first, _ in first }
        return before.items.contains { old in
            guard let facts = later[old.id] else { return false }
            return facts["owner"] != old.facts["owner"] || facts["mode"] != old.facts["mode"]
        }
    }

    /// The trials that may show some changed files to be no data; empty for a recovery, and once they have run.
    package func remakeTrials(by rules: RecoveryRules) -> [RemakeTrial] {
        guard let origins, origins.remadeFiles == nil, restored == nil else { return [] }
        let differences = readings.indices.flatMap {
            compare(readings[$0].after, at: $0, by: rules).differences
        }
        return RemakeTrial.all(for: differences, in: before)
    }

    /// Records the ids of the files that those trials have brought back.
    package mutating func add(remadeFiles: Set<String>) {
        origins?.remadeFiles = remadeFiles
        for index in readings.indices { readings[index].comparison = nil }
    }

    /// When the last survey began, by which time the lab was healthy.
    package var lastReadingBegan: Double? { readings.last?.wait.span.lowerBound }

    /// Compares a new survey with the first, as the newest schema does.
    package func compare(_ after: LabSurvey, by rules: RecoveryRules) -> SurveyComparison {
        compare(after, at: readings.count, by: rules)
    }

    func compare(_ after: LabSurvey, at index: Int, by rules: RecoveryRules) -> SurveyComparison {
        if index < readings.count, readings.allSatisfy(\.quietRuns.isEmpty),
            let known = readings[index].comparison
        {
            return known
        }
        let runs = quietRuns(for: after, at: index)
        let strict = compare(
            after, at: index, by: rules, churn: runs.filter { !$0.plan.repeatsRequests }.churn)
        var all =
            runs.contains(where: \.plan.repeatsRequests)
            ? strict.explained(by: compare(after, at: index, by: rules, churn: runs.churn)) : strict
        all.addProtection(from: before, to: after)
        return all
    }

    private func compare(_ after: LabSurvey, at index: Int, by rules: RecoveryRules, churn: Churn)
        -> SurveyComparison
    {
        if let origins {
            var kept = KeptData(from: before, to: after, origins: origins, churn: churn)
            if index > 0, readings[0].after.hasBooted(by: after) {
                kept.addServices(of: readings[0].after, base: before, booted: after, churn: churn)
            }
            return SurveyComparison(of: kept, churn: churn, allowing: rules.mayDiffer)
        }
        var history = history
        history.destroyed = rules.destroyed
        history.isBackedUpAgain = index > 0
        return SurveyComparison(
            from: before, to: after,
            churn: churn,
            allowing: rules.mayDiffer, baselines: rules.baselines, history: history)
    }
}

extension RecoveryRules {
    /// The part of a comparison that counts under the case's schema.
    package func counted(of all: SurveyComparison) -> SurveyComparison {
        accountsForDamage ? all : all.withoutExtras
    }
}
