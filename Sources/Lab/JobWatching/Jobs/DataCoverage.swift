import Basics
import Foundation
import Ledger
import Machines
import Provisioning
package import Surveys

/// Which job saves each part of a lab's data.
package struct DataCoverage {
    package let data: LabData
    package let jobs: [Int: BackupJobs.Job]
    /// The files that were read while no job ran, by their machines.
    var alwaysRead: [String: Set<String>] = [:]
    /// The labels of the databases whose servers count reads.
    var counted: Set<String> = []
    /// The claims on Longhorn volumes; for these it is always known whether a job has saved them.
    var longhornClaims: Set<String> = []
    /// The claims that production has in Longhorn, also if the lab has a stand-in for that.
    var replicatedClaims: Set<String> = []
    /// The paths of the files that the plays install, and so bring back without any copy.
    package var installed: Set<String> = []
    package var remarks: [String] = []
    /// The jobs that never run or fail, each with the reason.
    package var idleJobs: [String] = []
    /// By a part's label, the job whose backup a section used to restore that part.
    package var restoredFrom: [String: Int] = [:]

    /// The jobs that have made a copy of a part, and the files or tables that none of them has copied.
    package func savers(of part: LabData.Part) -> (jobs: [Int], missing: [String]) {
        let ofFiles = readers(of: part)
        let ofVolumes = volumeSavers(of: part)
        return ofVolumes.isEmpty ? ofFiles : (Set(ofFiles.jobs + ofVolumes).sorted(), [])
    }

    /// The jobs during which Longhorn backed up every volume that holds the part.
    func volumeSavers(of part: LabData.Part) -> [Int] {
        jobs.filter { part.isOn(claims: $1.savedClaims) }.keys.sorted()
    }

    /// The jobs that have read a part and made a copy, and what none of them has read.
    private func readers(of part: LabData.Part) -> (jobs: [Int], missing: [String]) {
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
            // A copy of the server's files has each table.
            let skipped = copies.keys.compactMap { jobs[$0] }.map { job in
                job.dumped.contains(part.label) ? job.skippedTables[part.label, default: []] : []
            }
            return (
                copies.keys.sorted(), skipped.reduce(skipped.first ?? []) { $0.intersection($1) }.sorted()
            )
        }
        // Ignore jobs that read only a few files: they may just have restarted the service.
        let most = read.values.map(\.count).max() ?? 0
        let copies = read.filter { 10 * $1.count > most }
        let unread = Set(members.indices).subtracting(copies.values.joined())
        return (copies.keys.sorted(), unread.sorted().map { members[$0].path })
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
