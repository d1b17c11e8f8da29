package import DrillLab
import DrillManifest
package import Evidence
import Foundation
import Ledger
import Machines
import Provisioning
package import Surveys

/// Builds the table that shows which job saves, and which drill restores, each part of a lab's data.
package struct DataCoverage {
    package let data: LabData
    package let jobs: [Int: BackupJobs.Job]
    /// The files that were read while no job ran, by their machines.
    var alwaysRead: [String: Set<String>] = [:]
    /// The labels of the databases whose servers count reads.
    var counted: Set<String> = []
    /// The claims on Longhorn volumes; for these it is always known whether a job has saved them.
    var longhornClaims: Set<String> = []
    package var remarks: [String] = []
    /// The jobs that never run or fail, each with the reason.
    package var idleJobs: [String] = []
    /// By a part's label, the job whose backup a section used to restore that part.
    package var restoredFrom: [String: Int] = [:]

    /// The jobs that have made a copy of a part, and whether they have copied all of it.
    package func savers(of part: LabData.Part) -> (jobs: [Int], isWhole: Bool) {
        let ofFiles = readers(of: part)
        let ofVolumes = volumeSavers(of: part)
        return ofVolumes.isEmpty ? ofFiles : (Set(ofFiles.jobs + ofVolumes).sorted(), true)
    }

    /// The jobs during which Longhorn backed up every volume that holds the part.
    func volumeSavers(of part: LabData.Part) -> [Int] {
        jobs.filter { part.isOn(claims: $1.savedClaims) }.keys.sorted()
    }

    /// The jobs that have read a part and made a copy, and whether they have read all of it.
    private func readers(of part: LabData.Part) -> (jobs: [Int], isWhole: Bool) {
        let members = members(of: part)
        let read = jobs.filter { !$1.places.isEmpty }.mapValues { job in
            members.indices.filter { job.read[members[$0].machine]?.contains(members[$0].path) == true }
        }
        guard part.server == nil else {
            // A database server reads some of its files for any query, so a few reads do not show a backup.
            let copies = read.filter {
                jobs[$0]?.dumped.contains(part.label) == true || 2 * $1.count > members.count
                    || jobs[$0]?.isBaseBackup == true
                        && $1.contains { members[$0].path.hasSuffix("/pg_control") }
            }
            return (copies.keys.sorted(), true)
        }
        // Ignore jobs that read only a few files: they may just have restarted the service.
        let most = read.values.map(\.count).max() ?? 0
        let copies = read.filter { 10 * $1.count > most }
        return (copies.keys.sorted(), Set(copies.values.joined()).count == members.count)
    }

    func members(of part: LabData.Part) -> [(machine: String, path: String)] {
        // Skip a user's systemd units: systemd reads them whenever it is asked about one of its timers.
        part.watchedFiles.filter { file in
            alwaysRead[file.machine]?.contains(file.path) != true && !file.path.contains("/.config/systemd/")
        }
    }

    /// Whether a backup of this part would have been noticed; a server may hand out its data without reading a file.
    func isWatched(_ part: LabData.Part) -> Bool {
        let mayBeRead = jobs.values.contains { job in
            !job.places.isEmpty
                && part.files.contains { job.perhapsRead[$0.machine]?.contains($0.path) == true }
        }
        guard !mayBeRead else { return false }
        let isSeen = part.server == nil ? !members(of: part).isEmpty : counted.contains(part.label)
        return isSeen || !volumeSavers(of: part).isEmpty || jobs.values.allSatisfy(\.places.isEmpty)
    }

    /// These jobs, plus the later jobs that copy their files further, such as an upload of a dump.
    package func withCarriers(_ first: [Int]) -> [Int] {
        jobs.sorted { $0.key < $1.key }.reduce(into: first) { chain, next in
            if !next.value.sources.isDisjoint(with: chain) { chain.append(next.key) }
        }.distinct
    }

    /// - Parameter verdicts: The newest verdict of each case.
    package func table(of profile: Profile, verdicts: [Verdict]) -> DataTable {
        let cases = profile.caseOutlines
        var rows = [DataTable.Row]()
        var unused = [String]()
        for part in data.parts where !part.isAmong(profile.foldersOfTheBase) {
            if part.server?.place == "vault", profile.gitOps?.usesVault == false { continue }
            if part.server?.isReplica == true, savers(of: part).jobs.isEmpty { continue }
            let restores = cases.compactMap { one in
                Restore(
                    of: part, in: one, verdict: verdicts.last { ($0.drill, $0.case) == (one.drill, one.name) }
                )
            }
            let best = restores.min { $0.rank < $1.rank }
            // List an unused folder only as a remark: a job that reads it may just use a program or Compose file in it.
            if part.isUnused || data.isLeftOver(part),
                restores.allSatisfy({ !$0.outline.targets.machines.isEmpty })
            {
                unused.append(data.title(of: part))
            } else {
                rows.append(row(of: part, restore: best))
            }
        }
        let withoutRows = [
            ("These folders have files too, but no service was seen to use them", unused),
            ("These databases are empty in the lab, so it is not known what saves them", data.emptyDatabases),
        ].filter { !$1.isEmpty }.map { "\($0): \($1.joined(separator: ", "))." }
        return DataTable(
            profile: profile.name, rows: rows,
            remarks: idleJobs.map { "The job \($0)" } + remarks + withoutRows)
    }

    private func row(of part: LabData.Part, restore: Restore?) -> DataTable.Row {
        var (savers, isWhole) = savers(of: part)
        if savers.isEmpty {
            savers = sources(of: part, by: restore)
            isWhole = true
        }
        let restoredIn = restore?.words ?? "no drill"
        guard !savers.isEmpty else {
            let isKnown = isWatched(part)
            return .init(
                data: data.title(of: part), savedBy: isKnown ? "nothing seen" : "not known",
                copyIsOn: isKnown ? "-" : "not known",
                restoredIn: restoredIn, standing: isKnown ? .notSaved : .notKnown)
        }
        let places = withCarriers(savers).flatMap { jobs[$0]?.places ?? [] }.distinct
        let elsewhere = places.filter { place in !part.files.contains { $0.machine == place } }
        let names = savers.compactMap { jobs[$0]?.scheduled }.map {
            $0.name + ($0.listed == nil ? " (nothing schedules it)" : "")
        }.distinct.joined(separator: ", ")
        return .init(
            data: data.title(of: part), savedBy: names + (isWhole ? "" : " (in part)"),
            copyIsOn: places.isEmpty
                ? "not known" : elsewhere.isEmpty ? "the same machine" : elsewhere.joined(separator: ", "),
            restoredIn: restoredIn,
            standing: elsewhere.isEmpty
                ? .onSameMachine : restore?.state == .passed ? .restored : .notRestored)
    }

    /// The jobs whose backups have restored a database server's data, in a trial or in a case.
    ///
    /// If a case runs several jobs, only those count that leave a copy and were not seen to save anything else.
    private func sources(of part: LabData.Part, by restore: Restore?) -> [Int] {
        guard part.server != nil, let restore, restore.state == .passed else {
            return restoredFrom[part.label].map { [$0] } ?? []
        }
        let all = restore.outline.backup.compactMap { step in
            jobs.filter { $1.scheduled.isRun(by: step) }.keys.min()
        }
        let ofOthers = data.parts.flatMap { savers(of: $0).jobs }
        return all.count == 1
            ? all : all.filter { jobs[$0]?.places.isEmpty == false && !ofOthers.contains($0) }
    }
}

/// What one drill case shows about the restore of one part of the data.
private struct Restore {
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
    var words: String { "\(outline.drill), \(state.rawValue)" }
}

extension LabData.Part {
    func isOn(claims: Set<String>) -> Bool {
        !files.isEmpty && files.allSatisfy { $0.claim.map(claims.contains) == true }
    }

    /// The part's plain files, or a sample of them if there are 2000 or more.
    var watchedFiles: [(machine: String, path: String)] {
        let all = files.flatMap { file in file.members.sorted().map { (file.machine, $0) } }
        return all.enumerated().filter { $0 % (1 + all.count / 2000) == 0 || $1.1.hasSuffix("/pg_control") }
            .map(\.element)
    }
}
