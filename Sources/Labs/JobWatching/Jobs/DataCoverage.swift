import DrillEngine
import DrillManifest
package import Evidence
import Foundation
import LabInfrastructure
import Ledger
import Machines
package import ManifestRuntime
package import Surveys

/// Makes the table of all data from what the jobs of a scratch lab have done, and from verdicts.
package struct DataCoverage {
    package let data: LabData
    package let jobs: [Int: BackupJobs.Job]
    /// The files that were read while no job ran, by their machines.
    var alwaysRead: [String: Set<String>] = [:]
    /// The databases of which it is known how often they were read, by their labels.
    var counted: Set<String> = []
    /// The claims whose volumes are Longhorn's. It is known of each whether a job has saved it.
    var longhornClaims: Set<String> = []
    var remarks: [String] = []
    /// The jobs that never run or fail, each with the reason.
    package var idleJobs: [String] = []
    /// The job from whose backup a section has put a part back, by the label of that part.
    package var restoredFrom: [String: Int] = [:]

    /// The jobs that have made a copy of a part, and whether they have copied all of it.
    package func savers(of part: LabData.Part) -> (jobs: [Int], isWhole: Bool) {
        let (ofFiles, ofVolumes) = (readers(of: part), volumeSavers(of: part))
        return ofVolumes.isEmpty ? ofFiles : (Set(ofFiles.jobs + ofVolumes).sorted(), true)
    }

    /// The jobs that have had Longhorn save each volume on which a part is.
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
            // A server reads some of its files whenever it is asked anything.
            let copies = read.filter {
                jobs[$0]?.dumped.contains(part.label) == true || 2 * $1.count > members.count
                    || jobs[$0]?.isBaseBackup == true
                        && $1.contains { members[$0].path.hasSuffix("/pg_control") }
            }
            return (copies.keys.sorted(), true)
        }
        // A job that starts a service again has it read a few files.
        let most = read.values.map(\.count).max() ?? 0
        let copies = read.filter { 10 * $1.count > most }
        return (copies.keys.sorted(), Set(copies.values.joined()).count == members.count)
    }

    func members(of part: LabData.Part) -> [(machine: String, path: String)] {
        // A user's systemd reads its units whenever it is asked about one of its timers.
        part.watchedFiles.filter { file in
            alwaysRead[file.machine]?.contains(file.path) != true && !file.path.contains("/.config/systemd/")
        }
    }

    /// Whether a job would have been seen to save a part; a server may hand out its data without reading a file.
    func isWatched(_ part: LabData.Part) -> Bool {
        let mayBeRead = jobs.values.contains { job in
            !job.places.isEmpty
                && part.files.contains { job.perhapsRead[$0.machine]?.contains($0.path) == true }
        }
        guard !mayBeRead else { return false }
        let isSeen = part.server == nil ? !members(of: part).isEmpty : counted.contains(part.label)
        return isSeen || !volumeSavers(of: part).isEmpty || jobs.values.allSatisfy(\.places.isEmpty)
    }

    /// Some jobs, with the later ones that carry their files on.
    package func withCarriers(_ first: [Int]) -> [Int] {
        jobs.sorted { $0.key < $1.key }.reduce(into: first) { chain, next in
            if !next.value.sources.isDisjoint(with: chain) { chain.append(next.key) }
        }.distinct
    }

    /// - Parameter verdicts: The newest of each case.
    package func table(of profile: ManifestProfile, verdicts: [Verdict]) -> DataTable {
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
            // A job that reads such a folder may only use the program or the Compose file in it.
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

    /// The jobs from whose backups a server's data has come back, in a trial or in a case.
    ///
    /// Of a case's several jobs, those count that leave a copy and were not seen to save anything else.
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

/// What one case shows of one part.
private struct Restore {
    /// The most telling first.
    enum State: String, CaseIterable {
        case passed, failed, unproven
        case partial = "passed for a part"
        case notRun = "not run yet"
    }

    let outline: ManifestProfile.CaseOutline
    let state: State

    /// Nil if the case does not destroy it.
    init?(of part: LabData.Part, in outline: ManifestProfile.CaseOutline, verdict: Verdict?) {
        self.outline = outline
        guard let verdict, let whole = verdict.survey?.destroyed else {
            guard outline.targets.touches(part) else { return nil }
            // A pass that does not say what was destroyed shows nothing here.
            state =
                verdict.flatMap { $0.result == .passed ? nil : State(rawValue: $0.result.rawValue) }
                ?? .notRun
            return
        }
        // A fault that only overwrites settings, which the plays then put right, shows no restore.
        guard !outline.backup.isEmpty || outline.targets.touches(part) else { return nil }
        let isWhole = whole.contains(part.label)
        guard isWhole || verdict.survey?.partlyDestroyed?.contains(part.label) == true else { return nil }
        state =
            verdict.result == .failed
            ? .failed : verdict.result == .unproven ? .unproven : isWhole ? .passed : .partial
    }

    /// A drill of this data comes before one of its whole machine.
    var rank: (Int, Int) { (State.allCases.firstIndex(of: state) ?? 0, outline.targets.machines.count) }
    var words: String { "\(outline.drill), \(state.rawValue)" }
}

extension LabData.Part {
    func isOn(claims: Set<String>) -> Bool {
        !files.isEmpty && files.allSatisfy { $0.claim.map(claims.contains) == true }
    }

    /// Its plain files, or a sample of them.
    var watchedFiles: [(machine: String, path: String)] {
        let all = files.flatMap { file in file.members.sorted().map { (file.machine, $0) } }
        return all.enumerated().filter { $0 % (1 + all.count / 2000) == 0 || $1.1.hasSuffix("/pg_control") }
            .map(\.element)
    }
}
