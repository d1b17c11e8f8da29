import DrillManifest
import Evidence
import Foundation
import Judges
import Machines
import Surveys

/// What a control must be like, to show what changes by itself during a case.
struct ControlNeed: Sendable {
    /// The case whose backup it takes.
    let one: DrillCase?
    /// Whether it restarts the machines, because the case has restarted a machine or a service.
    var restarts = false
    var seconds = 0.0
    /// Rows expire by the clock, so an older control does not stand in for a new one; what it has shown still holds.
    var notBefore = Date(timeIntervalSinceNow: -3600)
    /// Whether so much explains all that differs in the case, so that the control can end early.
    var isMet: @Sendable (Churn) -> Bool = { _ in false }

    init(of one: DrillCase?, restarts: Bool = false, seconds: Double = 0) {
        // A person may work for hours.
        (self.one, self.restarts, self.seconds) = (one, restarts, min(seconds, 600))
    }
}

/// What tells a case which parts of its lab change by themselves.
protocol ControlSource: Sendable {
    /// What the controls have shown so far.
    func learned(for need: ControlNeed) -> LearnedChurn
    /// Runs such a control, or waits for one that runs; returns false at once if there is such a one already.
    func run(_ need: ControlNeed, say: @escaping @Sendable (String) -> Void) async throws -> Bool
}

/// The controls of one lab, in the cache: runs of its cases without fault and section (docs/survey.md).
struct Controls: ControlSource {
    private static let kind = "control"

    private let fixture: DrillFixture
    private let profile: any SurveyedProfile
    private let lab: CacheKey
    /// Whether a control can run while its case keeps its own sandbox.
    ///
    /// Otherwise it runs before the case.
    private let hasRoom: Bool

    /// Nil for a lab that is not surveyed.
    init?(of fixture: DrillFixture) throws {
        guard let profile = fixture.environment.profile as? any SurveyedProfile else { return nil }
        var key = CacheKey()
        try key.add("checkpoint", file: fixture.checkpoint.entry.manifest)
        key.add("engine", string: PackageVersion.number)
        try profile.addSurveyInputs(to: &key)
        for (name, source) in SurveyRequest.modules { key.add("reader \(name)", string: source) }
        (self.fixture, self.profile, lab) = (fixture, profile, key)
        hasRoom = try fixture.builder.hasRoomForGuest(of: fixture.checkpoint)
    }

    func learned(for need: ControlNeed) -> LearnedChurn {
        let usable = known.filter { need.restarts || !$0.restarts }
        let own = usable.filter { meets($0, need) }
        return LearnedChurn(
            churn: usable.reduce(into: Churn()) { $0.add($1.churn) },
            doubt: own.allSatisfy { $0.doubt != nil } ? own.first?.doubt : nil)
    }

    func run(_ need: ControlNeed, say: @escaping @Sendable (String) -> Void) async throws -> Bool {
        hasRoom ? try await provide(need, say: say) : false
    }

    /// On a host without room for a second sandbox, runs the control that a case may need.
    func prepare(for one: DrillCase) async throws {
        while !hasRoom, try await provide(ControlNeed(of: one, restarts: true), say: fixture.environment.say)
        {}
    }

    private var file: String { "\(lab.digest).json" }

    /// One that has gone wrong counts only for the process that has run it, so the next run tries again.
    private var known: [Control] {
        ((try? fixture.environment.cache.entries(ofKind: Self.kind)) ?? []).flatMap { entry in
            FileManager.default.contents(atPath: "\(entry.path)/\(file)")
                .flatMap { try? JSONDecoder().decode([Control].self, from: $0) } ?? []
        }.filter { $0.doubt == nil || $0.process == Control.thisProcess }
    }

    private func backup(of need: ControlNeed) -> String { need.one.map(profile.backupName) ?? "" }

    private func meets(_ control: Control, _ need: ControlNeed) -> Bool {
        guard control.backup == backup(of: need), control.restarts == need.restarts else { return false }
        return control.doubt != nil || !hasRoom
            || control.seconds >= 0.8 * need.seconds && control.made > need.notBefore
    }

    private func provide(_ need: ControlNeed, say: @escaping @Sendable (String) -> Void) async throws -> Bool
    {
        guard !known.contains(where: { meets($0, need) }) else { return false }
        // Cases that ask at the same time get the same key, so only one control runs, which may do for all.
        var key = lab
        let cache = fixture.environment.cache
        let earlier = try cache.entries(ofKind: Self.kind).filter {
            FileManager.default.fileExists(atPath: "\($0.path)/\(file)")
        }
        key.add("after", string: "\(earlier.map(\.path))")
        _ = try await cache.entry(kind: Self.kind, key: key) { folder in
            say("control: running the case without fault and section, to see what changes by itself")
            // Before its case has begun, nothing else shows that time passes.
            let controls =
                try await hasRoom
                ? runInNewLab(need, say: say)
                : fixture.builder.progress.step("control") { try await runInNewLab(need, say: say) }
            try JSONEncoder().encode(controls).write(to: URL(filePath: "\(folder)/\(file)"))
        }
        return true
    }

    private func runInNewLab(_ need: ControlNeed, say: @escaping @Sendable (String) -> Void) async throws
        -> [Control]
    {
        let purpose = "a control: the case without its fault"
        return try await Control.run(need, named: backup(of: need), of: profile, say: say) {
            try await hasRoom
                ? fixture.builder.restoreAsGuest(fixture.checkpoint, purpose: purpose)
                : fixture.builder.restore(fixture.checkpoint, purpose: purpose)
        }
    }
}

extension DrillFixture {
    /// Call this before a case takes its sandbox: on a small host, its control cannot run beside that.
    package func prepareControl(for one: DrillCase) async throws {
        try await Controls(of: self)?.prepare(for: one)
    }
}
