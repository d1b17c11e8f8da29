import Judges
import Surveys

/// Reads the lab between its scheduled jobs, so that a loss is blamed on the job that has caused it.
///
/// A survey takes seconds. So the jobs that a change has left alone share one.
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

    /// Returns whether it has read the lab.
    func look(after job: EndedJob) async -> Bool {
        let isUnchanged = isOfBase(job.id) && !job.readsChangedFile
        if isUnchanged, let next = job.next, isOfBase(next) {
            unsurveyed.append(job.id)
            return false
        }
        let found = await newDifferences()
        damage += found.map { JobDamage($0, by: job.id, or: isUnchanged ? unsurveyed : []) }
        unsurveyed = []
        return true
    }

    private func isOfBase(_ id: String) -> Bool {
        record.change?.savedBefore?.jobs.contains { $0.id == id } == true
    }

    /// If the lab cannot be read now, the next survey finds the same damage.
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
            afterEach: { job in await watch.look(after: job) }, say: say)
        let damage = await watch.damage
        record.survey?.jobDamage = damage
        return saved
    }
}
