/// The mounts that a change has taken away, where the lab cannot show what production would lose.
struct UntriedMounts {
    let before: LabSurvey
    let after: LabSurvey
    /// The files that the backup jobs wrote before the change, by their machines.
    let backups: [String: Set<String>]

    func findings(by search: HiddenData.Search) -> [SurveyComparison.ItemFinding] {
        ofEmptyFolders(by: search) + before.items(.claim).compactMap(ofJobs)
    }

    /// In production, these volumes and folders may have files.
    private func ofEmptyFolders(by search: HiddenData.Search) -> [SurveyComparison.ItemFinding] {
        search.hidden(among: emptyFolders) { search.laterFiles[$0.item.id] ?? $0 }.map { found in
            var hidden = found
            hidden.miss.doubt = "but it is empty in the lab"
            return search.finding(for: hidden)
        }
    }

    private var emptyFolders: [LabFile] {
        let sources = Set((before.views ?? [:]).values.flatMap(\.mounts).compactMap(\.source))
        guard !sources.isEmpty else { return [] }
        let all = LabFile.all(in: before).filter { !$0.root.isOutsideDataFolders }
        let filled = all.filter { $0.hasContent || $0.item.looksLike != nil && !$0.members.isEmpty }.map(
            \.stored)
        return all.filter { folder in
            folder.isFolder && sources.contains(folder.stored) && !filled.contains { $0.isAt(folder.stored) }
        }
    }

    /// No survey sees a job's container.
    ///
    /// Where a job leaves its backups is judged by running it.
    private func ofJobs(using claim: LabSurvey.Item) -> SurveyComparison.ItemFinding? {
        guard let later = after.items(.claim).first(where: { $0.id == claim.id }),
            later.list("workloads").isEmpty, later.list("jobs").isEmpty, claim.list("workloads").isEmpty,
            let job = after.items(.cronJob).map(\.name).first(where: claim.list("jobs").contains),
            !hasBackups(claim)
        else { return nil }
        return .init(
            item: claim, changes: [.hidden(from: job, words: "is no longer mounted by the job \(job)")],
            doubt: .undecided("and it is not known whether that job needs its files"))
    }

    private func hasBackups(_ claim: LabSurvey.Item) -> Bool {
        before.items(.volume).contains { volume in
            volume.claim == claim.name && backups.values.joined().contains { $0.isAt(volume.path) }
        }
    }
}
