import Judges
import Surveys

/// Reads the lab between its scheduled jobs, so that a loss is blamed on the job that has caused it.
///
/// A survey takes seconds, so consecutive jobs that the change did not touch share one survey.
private actor JobWatch {
    private let system: any SystemUnderTest
    private let record: CaseRecord
    /// The jobs that have run since the last survey.
    private var unsurveyed: [String] = []
    private(set) var damage: [JobDamage] = []

    init(of system: any SystemUnderTest, _ record: CaseRecord) {
        self.system = system
        self.record = record
    }

    /// Surveys the lab after a job, unless the survey can be shared with the next job; returns whether it surveyed.
    func check(after job: EndedJob) async -> Bool {
        let isUnchanged = existsInBase(job.id) && !job.readsChangedFile
        if isUnchanged, let next = job.next, existsInBase(next) {
            unsurveyed.append(job.id)
            return false
        }
        let found = await newDifferences()
        let otherSuspects = isUnchanged ? unsurveyed : []
        damage += found.map { JobDamage($0, by: job.id, or: otherSuspects) }
        unsurveyed = []
        return true
    }

    private func existsInBase(_ id: String) -> Bool {
        record.change?.savedBefore?.jobs.contains { $0.id == id } == true
    }

    /// Surveys the lab, and returns the differences that are not known yet.
    ///
    /// If the survey fails, the result is empty, and the next survey finds the same damage.
    private func newDifferences() async -> [SurveyComparison.ItemFinding] {
        guard let survey = record.survey, let rules = record.rules,
            let system = system as? any SurveyedSystem,
            let now = try? await system.survey(withData: true, after: survey.before)
        else { return [] }
        let beforeJobs = survey.readings.last?.comparison?.differences ?? []
        let known = Set(beforeJobs.map(\.words) + damage.map(\.words))
        return survey.compare(now, by: rules).differences.filter { !known.contains($0.words) }
    }
}

extension CaseLab {
    /// Runs the scheduled jobs, records what they destroy, and returns what they save.
    func runJobs(_ jobs: any ScheduledJobs, surveyedAs last: LabSurvey, _ record: inout CaseRecord)
        async throws -> SavedData
    {
        let watch = JobWatch(of: system, record)
        let saved = try await jobs.run(
            in: system.sandbox, surveyedAs: last,
            changed: record.survey?.harmlessEffects?.writtenFiles ?? [:],
            afterEach: { job in await watch.check(after: job) }, say: say)
        let damage = await watch.damage
        record.survey?.jobDamage = damage
        return saved
    }
}
