import DrillLab
package import JobWatching
package import Judges
package import Surveys

/// Surveys the lab between its scheduled jobs, to find out which job has destroyed data.
private actor JobWatch {
    private let system: any RunningLab
    private let record: CaseRecord
    private var jobsSinceLastSurvey: [String] = []
    private(set) var damage: [JobDamage] = []

    init(of system: any RunningLab, _ record: CaseRecord) {
        self.system = system
        self.record = record
    }

    /// Surveys the lab after a job, and records any new damage; returns false if the survey was skipped.
    func check(after job: EndedJob) async -> Bool {
        let isJobNewOrAffected = !existsInBase(job.id) || job.readsChangedFile
        // A survey after every job would be slow, and a later survey will still find any damage.
        if !isJobNewOrAffected, let next = job.next, existsInBase(next) {
            jobsSinceLastSurvey.append(job.id)
            return false
        }
        let differences = await newDifferences()
        // Any job since the last survey may have done the damage. But one that the change has added or affected is the
        // most likely cause, so it is blamed alone.
        let otherSuspects = isJobNewOrAffected ? [] : jobsSinceLastSurvey
        damage += differences.map { JobDamage($0, by: job.id, or: otherSuspects) }
        jobsSinceLastSurvey = []
        return true
    }

    private func existsInBase(_ id: String) -> Bool {
        record.change?.savedBefore?.jobs.contains { $0.id == id } == true
    }

    /// If the survey fails, the result is empty, and the next survey can still find the damage.
    private func newDifferences() async -> [SurveyComparison.ItemFinding] {
        guard let survey = record.survey, let rules = record.rules,
            let current = try? await system.survey(withData: true, after: survey.before)
        else { return [] }
        let beforeJobs = survey.readings.last?.comparison?.differences ?? []
        let alreadyFound = Set(beforeJobs.map(\.words) + damage.map(\.words))
        return survey.compare(current, by: rules).differences.filter { !alreadyFound.contains($0.words) }
    }
}

extension CaseContext {
    /// Runs the scheduled jobs, records what they destroy, and returns what they save.
    ///
    /// - Parameter last: A survey of the lab from before the jobs.
    package func runJobs(_ jobs: LabJobs, surveyedAs last: LabSurvey, _ record: inout CaseRecord)
        async throws -> SavedData
    {
        let watch = JobWatch(of: system, record)
        let changedFiles = record.survey?.harmlessEffects?.writtenFiles ?? [:]
        let saved = try await jobs.run(
            in: system.sandbox, surveyedAs: last, changed: changedFiles,
            except: Set(record.change?.unaffectedJobs.map(\.id) ?? []),
            known: Set(record.change?.savedBefore?.jobs.map(\.id) ?? []),
            afterEach: { job in await watch.check(after: job) }, say: say)
        let damage = await watch.damage
        record.survey?.jobDamage = damage
        return saved
    }
}
