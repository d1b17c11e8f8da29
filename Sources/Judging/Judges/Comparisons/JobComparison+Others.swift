import Basics
import Evidence
import Surveys

/// The jobs that are new or gone, the data that is new, and what jobs do to old files.
extension JobComparison {
    var changesOfJobs: [PlainFinding] { failingJobs + removedJobs + unsavedNewData }

    /// The new or affected jobs that delete old files which no job of the base deletes at that age.
    var cleanUps: [PlainFinding] {
        let oldData = kept.data.parts.filter { $0.files.contains { $0.item.kind != .database } }.map(\.label)
        return after.jobs.filter { isNew($0) || $0.readsChangedFile }.flatMap { job in
            (job.visitedParts ?? []).filter(oldData.contains).compactMap { cleanUp(of: $0, by: job) }
        }
    }

    private func cleanUp(of part: String, by job: SavedData.Job) -> PlainFinding? {
        let label = job.label(as: "job")
        guard let tried = job.deletesAfterDays else {
            let savesIt = after.parts.contains { $0.label == part && $0.jobs.contains(job.id) }
            let isAsBefore =
                job.runsChangedProgram == false && predecessor(of: job)?.visitedParts?.contains(part) == true
            guard !savesIt, !isAsBefore else { return nil }
            return PlainFinding(
                .doubt(check: "Check yourself that it deletes none"), .backup, label,
                "goes through \(part), and could not be tried on old files")
        }
        let inBase = before.jobs.compactMap { $0.deletesAfterDays?[part] }.min()
        guard let days = tried[part], days < inBase ?? .max else { return nil }
        return PlainFinding(
            .harm(remedy: "Correct this job."), .backup, label,
            "deletes old files in \(part), such as one of \(days.counting("day"))")
    }

    /// A job that has worked before is a gap.
    private var failingJobs: [PlainFinding] {
        after.jobs.compactMap { job in
            let old = predecessor(of: job)
            guard let failure = job.failure, old == nil || old?.failure != nil else { return nil }
            let kind: PlainFinding.Kind =
                if old != nil {
                    .ofBase
                } else if job.lacksNetwork == true {
                    .doubt(check: "List its host under `downloads.duringDrills`, or run it yourself")
                } else {
                    .harm(remedy: "Correct this job.")
                }
            let when = old == nil ? "" : ", also without the change"
            return PlainFinding(kind, .backup, job.label(as: "job"), "\(job.verb)\(when): \(failure)")
        }
    }

    /// A job such as `rsync` reads no file if nothing is new, so any job that has looked at data may be its backup.
    private var removedJobs: [PlainFinding] {
        let knownBackups = before.parts.flatMap(\.jobs) + before.parts.compactMap(\.likelyJob)
        return before.jobs.filter { successor(of: $0) == nil && !knownBackups.contains($0.id) }.map { job in
            let suspects = before.parts.filter { part in
                part.saved.isEmpty && !kept.data.ids.isDisjoint(with: part.unsaved)
                    && (job.visitedParts?.contains(part.label) == true || (job.leavesCopy && !part.isWatched))
            }
            guard !suspects.isEmpty else {
                return PlainFinding(
                    .effect(.removed), .backup, job.label(as: "job"), "is no longer scheduled")
            }
            return PlainFinding(
                .doubt(check: "Check yourself that it was no backup"), .backup, job.label(as: "job"),
                "is no longer scheduled, and may have saved \(suspects.map(\.label).inWords)")
        }
    }

    /// Data that has only moved is not new.
    private var unsavedNewData: [PlainFinding] {
        let knownLabels = Set(before.parts.map(\.label))
        let movedIDs = Set(kept.moves.values.map(\.id))
        return after.parts.filter { part in
            !knownLabels.contains(part.label) && part.saved.isEmpty
                && !part.unsaved.intersection(data.ids).isSubset(of: movedIDs)
        }.map {
            PlainFinding(
                .effect(.added), .backup, $0.label, "is new data without a backup, which fails a game day")
        }
    }
}
