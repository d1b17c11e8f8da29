import Basics
import DrillManifest
import JobWatching
import Surveys

extension DataCoverage {
    /// A warning for each claim that no job saves, although it has both files and the only backups of other data.
    var warningsOnBackupsBesideData: [String] {
        data.parts.filter { $0.server == nil && savers(of: $0).jobs.isEmpty }.compactMap { part in
            guard let file = part.files.first, let claim = file.claim, file.item.kind != .database else {
                return nil
            }
            let stranded = data.parts.filter { other in
                let chain = withCarriers(savers(of: other).jobs).compactMap { jobs[$0] }
                return !chain.isEmpty && chain.allSatisfy { $0.writes(onlyToVolumeOf: file) }
            }
            guard !stranded.isEmpty else { return nil }
            return
                "warning: no job saves the claim \(claim), and the only backups of \(stranded.map(\.label).inWords) "
                + "lie among its files, so its loss takes both; next: add a job that copies it to another place"
        }
    }
}

extension BackupJobs.Job {
    /// Outside the volumes, the cluster's own programs write while any job runs.
    fileprivate func writes(onlyToVolumeOf file: LabFile) -> Bool {
        let onVolumes = files.values.joined().filter { $0.isAt(BuiltInBase.volumes) }
        let isOnlyOnMachines = places.allSatisfy { files[$0] != nil }
        return isOnlyOnMachines && !onVolumes.isEmpty && onVolumes.allSatisfy { $0.isAt(file.root.path) }
    }
}
