import Basics
package import DrillLab
import DrillManifest
package import Evidence
import Provisioning
package import Runbooks
import Surveys

extension DataCoverage {
    /// Builds the table that shows which job saves, and which drill restores, each part of a lab's data.
    ///
    /// - Parameters:
    ///   - map: The profile's rows of the map, which have the loss budgets.
    ///   - verdicts: The newest verdict of each case.
    package func table(of profile: Profile, map: [RecoveryMap.Row], verdicts: [Verdict]) -> DataTable {
        let cases = profile.caseOutlines
        let production = profile.manifest.production
        var rows = [DataTable.Row]()
        var unused = [String]()
        func restores(of part: LabData.Part) -> [Restore] {
            cases.compactMap { one in
                Restore(
                    of: part, in: one, verdict: verdicts.last { ($0.drill, $0.case) == (one.drill, one.name) }
                )
            }
        }
        let tried = Set(data.parts.flatMap { jobsTried(by: restores(of: $0), on: $0) })
        for part in data.parts where !part.isAmong(profile.foldersOfTheBase) {
            if part.server?.place == "vault", profile.gitOps?.usesVault == false { continue }
            if part.server?.isReplica == true, savers(of: part).jobs.isEmpty { continue }
            let restores = restores(of: part)
            // List an unused folder only as a remark: a job that reads it may just use a program or Compose file in it.
            if part.isUnused || data.isLeftOver(part),
                restores.allSatisfy({ !$0.outline.targets.machines.isEmpty })
            {
                unused.append(data.title(of: part))
                continue
            }
            let stated = production.backupEvery?.seconds
            let foreign = cases.filter { one in !restores.contains { $0.outline.drill == one.drill } }
                .flatMap(\.backup)
            var row = row(of: part, restores: restores, besides: foreign, statedPause: stated, tried: tried)
            row.lossBudget = restores.compactMap { $0.allowedLoss(by: map) }.min()
            row.statedPause = stated
            row.isOnStandIn =
                profile.manifest.base != nil
                && profile.manifest.machines.contains { row.data.hasPrefix("\($0.name): ") }
            rows.append(row)
        }
        let lists = [
            ("These folders have files too, but no service was seen to use them", unused),
            ("These databases are empty in the lab, so it is not known what saves them", data.emptyDatabases),
        ].filter { !$1.isEmpty }.map { "\($0): \($1.joined(separator: ", "))." }
        return DataTable(
            profile: profile.name, rows: rows, remarks: idleJobs.map { "The job \($0)" } + remarks + lists,
            acceptedGaps: production.acceptedGaps)
    }

    /// The jobs whose copies of a part some cases restore, and those that carry these copies further.
    private func jobsTried(by restores: [Restore], on part: LabData.Part) -> [Int] {
        restores.flatMap { restore in
            let outline = restore.outline
            let run = jobs.filter { outline.backup.contains(where: $1.scheduled.isRun) }.keys
            return withCarriers(outline.hasRealBackups ? savers(of: part).jobs : Array(run))
        }
    }

    /// - Parameters:
    ///   - tried: The jobs of which a drill restores a copy.
    ///   - foreign: The backups of the drills that restore other data.
    ///   - statedPause: The manifest's `backupEvery`, which stands for the schedule of a job that the lab does not start.
    func row(
        of part: LabData.Part, restores: [Restore], besides foreign: [Profile.BackupStep],
        statedPause: Double?, tried: Set<Int>
    )
        -> DataTable.Row
    {
        let restore = restores.min { $0.rank < $1.rank }
        let (readers, unsaved) = savers(of: part)
        // A job may leave out what a program makes again, if a drill has shown that on a blank machine.
        let missing =
            restores.contains(where: \.hasRebuilt) && part.server == nil
            ? [] : unsaved.filter { !installed.contains($0) }
        let savers = readers.isEmpty ? sources(of: part, by: restore, besides: foreign) : readers
        let restoredIn = restore?.words ?? "no drill"
        guard !savers.isEmpty else {
            if isInstalled(part) {
                return .init(
                    data: data.title(of: part), savedBy: "the plays", copyIsOn: "-", restoredIn: restoredIn,
                    defects: [])
            }
            let isKnown = isWatched(part)
            return .init(
                data: data.title(of: part), savedBy: isKnown ? "nothing seen" : "not known",
                copyIsOn: isKnown ? "-" : "not known", restoredIn: restoredIn,
                defects: [isKnown ? .notSaved : .notKnown])
        }
        let chain = withCarriers(savers).compactMap { jobs[$0] }
        func isSender(_ job: Int) -> Bool {
            jobs[job]?.places(outsideStorageOf: part, in: self).isEmpty == false
        }
        let senders = withCarriers(savers).filter(isSender).compactMap { jobs[$0] }
        let nearby = chain.flatMap { $0.places(awayFrom: part) }
        let own = savers.compactMap { jobs[$0] }
        // Only the copies that leave count, if any does.
        let sent = savers.filter { withCarriers([$0]).contains(where: isSender) }
        let counted = sent.isEmpty ? savers : sent
        let pauses = ([counted.compactMap { jobs[$0] }] + (senders.isEmpty ? [] : [senders])).map {
            Self.longestPause(of: $0, stated: statedPause)
        }
        let isInPart = !readers.isEmpty && !missing.isEmpty
        var defects: [DataTable.Gap] = isInPart ? [.savedInPart(missing.inWords)] : []
        if senders.isEmpty { defects.append(nearby.isEmpty ? .onSameMachine : .inSameStorage) }
        if pauses.contains(nil) { defects.append(.notScheduled) }
        if tried.isDisjoint(with: withCarriers(counted)) { defects.append(.notRestored) }
        let names = own.map {
            $0.scheduled.name + ($0.scheduled.listed == nil ? " (nothing schedules it)" : "")
        }
        let elsewhere =
            senders.isEmpty ? nearby : senders.flatMap { $0.places(outsideStorageOf: part, in: self) }
        return .init(
            data: data.title(of: part),
            savedBy: names.distinct.joined(separator: ", ") + (isInPart ? " (in part)" : ""),
            copyIsOn: chain.allSatisfy(\.places.isEmpty)
                ? "not known"
                : elsewhere.isEmpty ? "the same machine" : elsewhere.distinct.joined(separator: ", "),
            restoredIn: restoredIn, defects: defects, pause: pauses.compactMap(\.self).max())
    }

    /// Plays may also fill a claim or an app's own folder with sample data, which production's plays do not bring back.
    private func isInstalled(_ part: LabData.Part) -> Bool {
        part.server == nil
            && part.files.allSatisfy { file in
                file.claim == nil && file.item.facts["owner"] == "root:root"
                    && file.members.allSatisfy(installed.contains)
            }
    }

    /// A real schedule counts, whatever the manifest says.
    private static func longestPause(of jobs: [BackupJobs.Job], stated: Double?) -> Double? {
        ScheduledJob.longestPause(of: jobs.map(\.scheduled)) ?? stated
    }

    /// The jobs whose backups have restored a database server's data, in a trial or in a case.
    ///
    /// If a case runs several jobs, only those count that leave a copy and were not seen to save anything else.
    private func sources(of part: LabData.Part, by restore: Restore?, besides foreign: [Profile.BackupStep])
        -> [Int]
    {
        guard part.server != nil, let restore, restore.state == .passed else {
            return restoredFrom[part.label].map { [$0] } ?? []
        }
        let all = restore.outline.backup.compactMap { step in
            jobs.filter { $1.scheduled.isRun(by: step) }.keys.min()
        }
        let ofOthers = data.parts.flatMap { savers(of: $0).jobs }
        let copying = all.filter { jobs[$0]?.places.isEmpty == false && !ofOthers.contains($0) }
        let own = copying.filter { number in
            !foreign.contains { jobs[number]?.scheduled.isRun(by: $0) == true }
        }
        return all.count == 1 ? all : own.isEmpty ? copying : own
    }
}

/// What one drill case shows about the restore of one part of the data.
struct Restore {
    /// The results, the most informative first.
    enum State: String, CaseIterable {
        case passed, failed, unproven
        case partial = "passed for a part"
        case notRun = "not run yet"
    }

    let outline: Profile.CaseOutline
    let state: State

    /// Nil if the case does not destroy the part.
    init?(of part: LabData.Part, in outline: Profile.CaseOutline, verdict: Verdict?) {
        self.outline = outline
        guard let verdict, let whole = verdict.survey?.destroyed else {
            guard outline.targets.touches(part) else { return nil }
            // A passed verdict that does not list what was destroyed counts as not run.
            state =
                verdict.flatMap { $0.result == .passed ? nil : State(rawValue: $0.result.rawValue) }
                ?? .notRun
            return
        }
        // A fault that only overwrites settings, which the plays then repair, does not prove a restore.
        guard !outline.backup.isEmpty || outline.targets.touches(part) else { return nil }
        let isWhole = whole.contains(part.label)
        guard isWhole || verdict.survey?.partlyDestroyed?.contains(part.label) == true else { return nil }
        state =
            verdict.result == .failed
            ? .failed : verdict.result == .unproven ? .unproven : isWhole ? .passed : .partial
    }

    /// The sort key: by state, and then a drill of just this data before a drill of its whole machine.
    var rank: (Int, Int) { (State.allCases.firstIndex(of: state) ?? 0, outline.targets.machines.count) }
    /// Whether the data has come back after the loss of its machine, but for what the case declares.
    var hasRebuilt: Bool { [.passed, .partial].contains(state) && !outline.targets.machines.isEmpty }

    /// The seconds of writes that its drill may lose; nil if the case restores no backup, or its row names no time.
    func allowedLoss(by map: [RecoveryMap.Row]) -> Double? {
        guard !outline.backup.isEmpty, let row = map.first(where: { $0.drill == outline.drill }) else {
            return nil
        }
        if case .seconds(let seconds) = row.lossBudget.measure { return seconds }
        return outline.losesWritesSinceBackup ? 0 : nil
    }

    var words: String { "\(outline.drill), \(state.rawValue)" }
}
