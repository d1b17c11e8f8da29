import Basics
import DrillEngine
import DrillLab
import DrillManifest
import JobWatching
import Machines
import Provisioning
import Runbooks
import StrictYAML
import Surveys

/// Follows runbook sections in scratch labs, and infers from each section's effects which disaster it recovers from.
struct SectionTrials {
    enum Outcome {
        case drill(DraftedDrill)
        /// No drill was drafted; the text gives the reason and the next step.
        case none(String)
    }

    /// What one trial has shown.
    private enum TrialResult {
        case outcome(Outcome)
        case restore(Observation)
        /// Try the section again after this loss, and use the given outcome if the second trial shows nothing new.
        case retry(after: RestoreTrial.Loss, or: Outcome)
    }

    private(set) var notes: [String] = []
    /// Which data the backup jobs saved in the first scratch lab.
    private(set) var coverage: DataCoverage?
    private let profile: Profile
    private let contents: LabContents
    private let playsTime: Duration
    /// By section title: the services that the section restores, and their data; sections that rebuild are left out.
    private var restored: [String: (targets: Targets, services: Set<String>)] = [:]

    private static let byHand = "the fault must be written by hand (docs/guides/04-runbook.md)"
    private static let again = "and run `drillctl init` again"

    init(of profile: Profile, _ contents: LabContents, playsTime: Duration) {
        self.profile = profile
        self.contents = contents
        self.playsTime = playsTime
    }

    /// Tries the sections, and reuses one scratch lab for as long as they leave it healthy and with all its data.
    ///
    /// A drill that depends on what other sections restore is reported last, so that their order does not matter.
    mutating func run(
        _ all: [Section], in fixture: DrillFixture, report: (Section, Outcome) throws -> Void
    ) async throws {
        // Without a bad commit before it, a revert would break the lab, and show nothing.
        let sections = all.filter { !$0.revertsCommit }
        var badCommits: BadCommitDraft?
        var left: [(section: Section, retry: (loss: RestoreTrial.Loss, outcome: Outcome)?)] = sections.map {
            ($0, nil)
        }
        var waiting: [(section: Section, seen: Observation, jobs: DataCoverage)] = []
        let byHand = ScheduledJob.byHand(among: sections, of: profile)
        while !left.isEmpty || coverage == nil {
            try await ScratchSandbox.with(fixture) { scratch in
                var lab = try await RestoreTrial(
                    scratch, of: profile, contents: contents, byHand: byHand, playsTime: playsTime)
                let jobs = lab.backups.coverage
                coverage = coverage ?? jobs
                badCommits = lab.badCommits
                while !lab.isSpoiled, !left.isEmpty {
                    let (section, retry) = left.removeFirst()
                    if jobs.jobs.values.contains(where: {
                        $0.scheduled.section == section && !$0.places.isEmpty
                    }) {
                        try report(
                            section,
                            .none("it takes a backup, and each drill that restores this backup follows it"))
                        continue
                    }
                    Reporter.shared.tell(
                        "following section \(sections.count - left.count) of \(sections.count)"
                            + "\(retry == nil ? "" : " after the loss of its data"): \(section.title)")
                    switch try await finding(on: section, retry: retry, in: &lab) {
                    case .outcome(let outcome): try report(section, outcome)
                    case .retry(let loss, let outcome): left.insert((section, (loss, outcome)), at: 0)
                    case .restore(let seen):
                        note(seen, of: section, in: jobs.data)
                        let drills = [.init(), everything].map { drill(section, seen, jobs, others: $0) }
                        if drills[0].keys == drills[1].keys {
                            try report(section, .drill(drills[0]))
                        } else {
                            waiting.append((section, seen, jobs))
                        }
                    }
                }
            }
        }
        for (section, seen, jobs) in waiting {
            let tried = restored.filter { $0.key != section.title }.values
            var others = ServiceLoss.Others(
                restored: Targets(joining: profile.caseOutlines.map(\.targets) + tried.map(\.targets)),
                services: Set(tried.flatMap(\.services)))
            others.restored.machines = []
            let hasNothing = draft(seen, in: jobs.data, others: others).subjects.isEmpty
            try report(section, .drill(drill(section, seen, jobs, others: hasNothing ? .init() : others)))
        }
        for section in all.filter(\.revertsCommit) {
            let drill = badCommits?.drill(following: section).map(Outcome.drill)
            try report(
                section, drill ?? .none("it reverts a commit, so it needs a bad one; next: \(Self.byHand)"))
        }
    }

    /// The extreme assumption that the other sections restore all data of the lab.
    private var everything: ServiceLoss.Others {
        var others = ServiceLoss.Others()
        others.restored.machines = Set(profile.manifest.machines.map(\.name))
        return others
    }

    private mutating func note(_ seen: Observation, of section: Section, in data: LabData) {
        let loss = draft(seen, in: data, others: everything).loss
        var own = seen.targets
        own.paths = Dictionary(grouping: loss.restored, by: \.machine).mapValues { Set($0.map(\.name)) }
        restored[section.title] = (own, loss.services)
        if let harm = seen.harm {
            notes.append("\"\(section.title)\" leaves the lab unhealthy, so its drill will fail: \(harm)")
        }
        guard seen.backups.count == 1 else { return }
        for part in coverage?.data.parts ?? [] where part.server != nil && seen.targets.touches(part) {
            coverage?.restoredFrom[part.label] = seen.backups.keys.first
        }
    }

    private func draft(_ seen: Observation, in data: LabData, others: ServiceLoss.Others = .init())
        -> RestoreDraft
    {
        RestoreDraft(
            seen: seen, loss: ServiceLoss(of: seen, in: data, stores: contents.data, others: others),
            contents: contents)
    }

    private func drill(
        _ section: Section, _ seen: Observation, _ jobs: DataCoverage, others: ServiceLoss.Others
    )
        -> DraftedDrill
    {
        draft(seen, in: jobs.data, others: others).drill(
            following: section.title, backup: jobs.backupKey(seen.backups),
            stores: profile.manifest.stores.map(\.key), onBase: profile.manifest.base != nil
        ).allowing(seen.duration, besides: profile.manifest.settle)
    }

    private func finding(
        on section: Section, retry: (loss: RestoreTrial.Loss, outcome: Outcome)?, in lab: inout RestoreTrial
    ) async throws -> TrialResult {
        let seen: Observation
        do { seen = try await lab.observe(section, after: retry?.loss) } catch let error as NotYet {
            return .outcome(retry?.outcome ?? Self.refusal("\(error)"))
        }
        let jobs = lab.backups.coverage
        let stores = contents.data.filter { profile.manifest.stores.map(\.key).contains($0.name) }
        if let primary = seen.setUp?.replacedPrimary, profile.manifest.base == nil {
            return .outcome(.drill(DraftedDrill(switchingOff: primary, stores: stores, following: section)))
        }
        if seen.failure == nil, seen.restoration.isOfReplicas, !seen.restoration.paths.isEmpty {
            return .outcome(
                .drill(
                    DraftedDrill(
                        emptyingReplicaAt: seen.restoration.paths,
                        stopping: seen.started.map(contents.service), following: section.title)))
        }
        let draft = draft(seen, in: jobs.data)
        let rebuild = RebuildDraft(of: section, seen, jobs: jobs)
        if seen.failure == nil, !seen.backups.isEmpty {
            if let rebuild, rebuild.restoresSeveralServices, !rebuild.holdsBackup {
                return .outcome(.drill(rebuild.drill(stores: stores, playsTime: playsTime)))
            }
            if !draft.subjects.isEmpty { return .restore(seen) }
            if let store = draft.loss.storesWithBackup.first {
                return .outcome(
                    .none(
                        "it reads its backup from \(store.label), so no backup would be left after the loss of that data; "
                            + "next: have the job write to another place, \(Self.again)"))
            }
        }
        let withoutJob = Outcome.none(
            "it restores \(draft.subjects.inWords), but no job writes its backup; "
                + jobs.idleJobs.map { "the job \($0.withoutQuoteMarks); " }.joined()
                + "next: add a cron job, a timer or a CronJob, \(Self.again)"
        )
        if let retry {
            return .outcome(
                seen.failure == nil && hasRestoredFiles(seen, in: jobs.data) ? withoutJob : retry.outcome)
        }

        var named = Targets()
        named.addPaths(in: section.script, on: nil)
        func retrying(_ outcome: Outcome, also touched: [Restoration.Path] = []) -> TrialResult {
            let paths =
                jobs.data.paths(around: jobs.data.files.filter(named.has)).map(Restoration.Path.init)
                + touched
            let stopped = seen.started.map(contents.service)
            return paths.isEmpty
                ? .outcome(outcome) : .retry(after: .files(paths.deletions(stopping: stopped)), or: outcome)
        }
        if let failure = seen.failure {
            let refusal = Self.refusal("it fails on a healthy lab: \(failure)")
            return rebuild.map { .retry(after: .machine($0.machine), or: refusal) }
                ?? retrying(refusal, also: draft.loss.paths)
        }
        if let harm = seen.harm {
            return .outcome(Self.refusal("it leaves a healthy lab unhealthy: \(harm)"))
        }
        guard !hasRestoredFiles(seen, in: jobs.data), seen.rolledBack.isEmpty else {
            return .outcome(withoutJob)
        }
        if let edited = seen.setUp?.editedSettings, !edited.isEmpty, !section.runsPlays {
            return .outcome(
                .none(
                    "it is no restore, since it gives new content to \(edited.inWords); next: \(Self.byHand)")
            )
        }
        let (service, settings) = try await lab.repairs(by: section)
        if !settings.isEmpty {
            return .outcome(
                .drill(
                    DraftedDrill(breaking: settings, of: service, following: section.title).allowing(
                        seen.duration, besides: profile.manifest.settle)))
        }
        if let server = seen.restoration.unreadServer {
            return .outcome(
                .none(
                    "it may replace the data of \(server); next: let the survey read that server \(Self.again)"
                ))
        }
        if try await lab.isRestored(seen.restoration.servers, by: section, after: draft.deletions) {
            return .outcome(withoutJob)
        }
        return retrying(
            service.map { .drill(DraftedDrill(killing: $0, following: section.title)) }
                ?? .none(
                    "it restores nothing\(seen.started.isEmpty ? " and starts no service" : ""); next: keep its waiver, or else \(Self.byHand)"
                ))
    }

    /// Whether the section restored files, and did not just restart a service that rewrites a few files at each start.
    private func hasRestoredFiles(_ seen: Observation, in data: LabData) -> Bool {
        guard !seen.restoration.mayBeARestart else { return false }
        let started = seen.started.map(\.service)
        let putBack = data.files.filter(seen.targets.has)
        let isOwn = { (file: LabFile) in !file.services.isDisjoint(with: started) }
        return !putBack.allSatisfy(isOwn) || 2 * putBack.count > data.files.count(where: isOwn)
    }

    private static func refusal(_ reason: String) -> Outcome {
        .none("\(reason); next: if it needs its own disaster first, \(byHand)")
    }
}
