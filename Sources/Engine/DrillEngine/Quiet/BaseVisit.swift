import DrillLab
import DrillManifest
import Foundation
import Judges
import Machines
import Provisioning
import Questions
import Surveys

/// The visit of the lab without a change or a fault (docs/reference/changes.md).
///
/// It may change any data, so nothing is measured in its sandbox afterwards.
package struct BaseVisit: Codable, Sendable {
    struct Forms: Codable, Sendable {
        let questions: Questionnaire
        let answers: BaseAnswers
    }

    /// Nil if the manifest has no `logins`.
    private(set) var behindLogins: Specification?
    /// Nil if no page has a form.
    private(set) var forms: Forms?
    /// Nil if the probes store nothing.
    private(set) var probes: StoringProbes?

    /// Returns nil if the lab has nothing to visit.
    ///
    /// - Parameter publicPages: The answers that clients get without a login.
    init?(of scratch: ScratchSandbox, described manifest: ProfileManifest, publicPages: BaseAnswers)
        async throws
    {
        guard Self.isPossible(in: manifest, publicPages: publicPages) else { return nil }
        let system = scratch.system
        let survey = try await scratch.survey()
        probes = try await StoringProbes(
            manifest.clientProbes(sharedWith: manifest), in: system, surveyedAs: survey)
        if !manifest.logins.isEmpty {
            behindLogins = try await Specification(of: system, surveyedAs: survey, round: .behindLogins)
        }
        let pages = publicPages.pagesWithForms + (behindLogins?.answers.pagesWithForms ?? [])
        guard !pages.isEmpty else { return }
        var (questions, answers) = try await system.choose(Questionnaire(formsOn: pages), by: survey)
        guard answers.hasSentForm else { return }
        answers.find(try await system.survey(withData: true, after: survey).marks ?? [])
        questions.pagesWithForms = []
        forms = Forms(questions: questions, answers: BaseAnswers(answers))
    }

    static func isPossible(in manifest: ProfileManifest, publicPages: BaseAnswers) -> Bool {
        !manifest.logins.isEmpty || publicPages.hasWorkingPage
    }

    /// Whether a busy host may have cost it an answer.
    var mayBeChance: Bool { behindLogins?.mayBeChance == true || forms?.answers.hasTimeout == true }
}

/// The probes that write through an app, with the tables to which they add rows.
struct StoringProbes: Codable, Sendable {
    private let names: Set<String>
    private let tables: [String]
    private let allTables: Set<String>

    /// Something else may add rows too, so a table counts only if it gains the same number with each run.
    init?(_ names: Set<String>, in system: any RunningLab, surveyedAs first: LabSurvey) async throws {
        allTables = first.idsOfUserData
        guard !names.isEmpty, !allTables.isEmpty else { return nil }
        self.names = names
        let second = try await Self.survey(of: system, after: first, running: names, times: 2)
        let grown = first.growth(until: second).filter { $0.value > 0 }
        guard !grown.isEmpty else { return nil }
        let again = try await second.growth(
            until: Self.survey(of: system, after: first, running: names, times: 3))
        tables = grown.filter { again[$0.key, default: 0] * 2 == $0.value * 3 }.keys.sorted()
        if tables.isEmpty { return nil }
    }

    /// Returns nil if the change has removed one of the probes.
    func writes(in system: any RunningLab, surveyedFirstAs first: LabSurvey) async throws -> VisitRecord
        .ProbeWrites?
    {
        guard names.isSubset(of: system.probes.map(\.name)) else { return nil }
        let before = try await system.survey(withData: true, after: first)
        // An app may store an event a moment after its answer.
        for _ in 1...2 {
            let growth = try await before.growth(
                until: Self.survey(of: system, after: first, running: names, times: 2))
            if growth.contains(where: {
                tables.contains($0.key) || (!allTables.contains($0.key) && $0.value > 0)
            }) {
                return .init(tables: tables, hasWritten: true)
            }
            try await Task.sleep(for: .seconds(2) * system.sandbox.provider.slowdown)
        }
        return .init(tables: tables, hasWritten: false)
    }

    private static func survey(
        of system: any RunningLab, after first: LabSurvey, running names: Set<String>, times: Int
    )
        async throws -> LabSurvey
    {
        for probe in system.probes where names.contains(probe.name) {
            for _ in 1...times { try await probe.check() }
        }
        return try await system.survey(withData: true, after: first)
    }
}

extension QuietRuns {
    private static let kindOfVisit = "visit"

    /// Returns the visit from the cache, or else from a new sandbox; nil if the lab has nothing to visit.
    func visit(beginningWith pages: BaseAnswers, in place: Place, say: @Sendable (String) -> Void)
        async throws
        -> BaseVisit?
    {
        guard let lab = maker, BaseVisit.isPossible(in: lab.profile.manifest, publicPages: pages) else {
            return nil
        }
        if let cached = await cachedVisit() { return cached }
        say("visiting the healthy lab, to see what its users get and store")
        return try await ScratchSandbox.with(lab.restore(in: place), of: lab.profile) {
            try await visit($0, beginningWith: pages)
        }
    }

    /// Visits a sandbox of the base, and caches the result.
    func visit(_ scratch: ScratchSandbox, beginningWith pages: BaseAnswers) async throws -> BaseVisit? {
        guard let manifest = maker?.profile.manifest,
            let visit = try await BaseVisit(of: scratch, described: manifest, publicPages: pages)
        else { return nil }
        if !visit.mayBeChance {
            try? await cache.store(JSONEncoder().encode(visit), kind: Self.kindOfVisit, key: keyOfLogins())
        }
        return visit
    }

    private func cachedVisit() async -> BaseVisit? {
        let data = try? await cache.data(kind: Self.kindOfVisit, key: keyOfLogins())
        return data.flatMap { try? JSONDecoder().decode(BaseVisit.self, from: $0) }
    }

    /// The key of what the base answers to its users.
    func keyOfLogins() throws -> CacheKey {
        var key = try keyOfAnswers()
        let logins = maker?.profile.manifest.logins ?? []
        key.add("logins", string: "\(logins.map { [$0.url, $0.user, $0.password] })")
        return key
    }
}
