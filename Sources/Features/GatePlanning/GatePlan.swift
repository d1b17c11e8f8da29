package import Apply
package import DrillEngine
package import DrillLab
import DrillManifest
package import DrillRunner
import Evidence
package import Gate
import Machines
import Provisioning

/// The steps that `gate --run` takes, in order: the work of `apply`, `mutate` and `run`.
package struct GatePlan {
    /// What is run, and how many seconds that may take.
    package typealias Row = (what: String, seconds: Double?)

    package enum Work {
        /// The other lab is needed next, and may be built meanwhile.
        case apply(Rehearsal, next: DrillEnvironment?)
        /// The cases of some drills with an empty section, and what runs beside them.
        case controls([[DrillCase]], beside: Runner?, in: DrillEnvironment)
        case drills(Runner)
    }

    private struct Step {
        let rows: [Row]
        let work: Work
    }

    /// The estimate for a case on containers that has never run.
    private static let usualSeconds = 60.0

    private var steps: [Step] = []
    private var rehearsals: [Rehearsal] = []
    private let buildImages: (Rehearsal) async throws -> Rehearsal

    /// Plans all steps, so that a mistake shows before a lab starts; the caller must call ``close()`` afterwards.
    ///
    /// - Parameter buildImages: Builds the images of a change, which decide whether it needs a lab.
    package init(
        of shortfall: Shortfall, mayDiffer: [String],
        buildImages: @escaping (Rehearsal) async throws -> Rehearsal
    ) async throws {
        self.buildImages = buildImages
        do {
            for (profile, items) in Dictionary(grouping: shortfall.items, by: \.profile).sorted(by: {
                $0.key < $1.key
            }) {
                var usual = try Self.environment(of: profile)
                usual.mayDiffer = mayDiffer
                let project = Snapshot.original(of: usual.checkout.path)
                guard (try? WorkingTree.top(around: project)) == shortfall.project else {
                    throw DrillError(
                        "the gate reads its configuration from \(shortfall.project), but drills would run from \(project)",
                        next: "leave DRILL_ROOT out")
                }
                // `Apply` comes first, since it needs only the base's lab.
                let applied = items.filter { $0.kind == .apply }
                if !applied.isEmpty {
                    let mayBeRelease = shortfall.isInClone && usual.profile.gitOps != nil
                    let needsMachines = try await addApply(
                        applied, in: usual, of: shortfall, mayDiffer: mayDiffer,
                        buildsBeside: items.count > applied.count && !mayBeRelease)
                    // Its verdict will say whether anything else is needed.
                    guard needsMachines, !mayBeRelease else { continue }
                }
                let others = items.filter { $0.kind != .apply }
                let needVMs = try others.filter {
                    try Self.cases(of: [$0], in: usual).contains { usual.skipping($0) != nil }
                }
                try await add(others.filter { !needVMs.contains($0) }, in: usual)
                if !needVMs.isEmpty {
                    try await add(needVMs, in: Self.environment(of: profile, on: "qemu"))
                }
            }
        } catch {
            close()
            throw error
        }
    }

    package var rows: [Row] { steps.flatMap(\.rows) }

    /// What can be done now; the verdicts of `Apply` may alter all the rest.
    package var work: [Work] {
        let applied = steps.map(\.work).filter { if case .apply = $0 { true } else { false } }
        return applied.isEmpty ? steps.map(\.work) : applied
    }

    package func close() { for rehearsal in rehearsals { rehearsal.remove() } }

    private static func environment(of profile: String, on provider: String? = nil) throws -> DrillEnvironment
    {
        try DrillEnvironment(settings: Settings.current.with(profile: profile, provider: provider).forRun())
    }

    /// Returns whether the change needs a lab.
    private mutating func addApply(
        _ items: [Shortfall.Item], in usual: DrillEnvironment, of shortfall: Shortfall, mayDiffer: [String],
        buildsBeside: Bool
    )
        async throws -> Bool
    {
        var rehearsal = try Rehearsal(in: usual, since: shortfall.base, mayDiffer: mayDiffer)
        rehearsals.append(rehearsal)
        // Lower memory limits need VMs. `needsLimits` means that an earlier verdict found such a limit on a running unit.
        if !rehearsal.change.filesThatNeedEnforcedLimits.isEmpty || items[0].needsLimits {
            rehearsal = try Rehearsal(
                in: Self.environment(of: items[0].profile, on: "qemu"), since: shortfall.base,
                mayDiffer: mayDiffer)
            rehearsals.append(rehearsal)
        }
        rehearsal = try await buildImages(rehearsal)
        rehearsal.needsAllChecks = shortfall.needsAllChecks
        var build = try await Self.build("the base's lab", in: rehearsal.base())
        for drill in items.map(\.changeCase.afterDrill).distinct {
            let own = items.filter { $0.changeCase.afterDrill == drill }
            rehearsal.firstDrill = drill
            rehearsal.variants = own.map(\.changeCase.variant)
            let rows = build + own.map { Self.row($0, in: rehearsal.environment) }
            build = []
            let next = buildsBeside && rehearsal.needsMachines ? usual : nil
            steps.append(Step(rows: rows, work: .apply(rehearsal, next: next)))
        }
        return rehearsal.needsMachines
    }

    /// Adds the controls and then their drills, so that the drills' evidence vouches for the controls' evidence.
    ///
    /// A control mostly waits for a lab that does not recover, so all other drills and the fidelity gates run beside it.
    private mutating func add(_ items: [Shortfall.Item], in environment: DrillEnvironment) async throws {
        guard !items.isEmpty else { return }
        try await Self.runner(for: items, in: environment).check()
        var build = try await Self.build("the lab with the change", in: environment)
        func rows(_ items: [Shortfall.Item]) -> [Row] {
            defer { build = [] }
            return build + items.map { Self.row($0, in: environment) }
        }
        let controls = Dictionary(grouping: items.filter { $0.kind == .control }, by: \.name)
        var rest = items.filter { $0.kind != .control }
        if !controls.isEmpty {
            let beside =
                rest.contains { controls[$0.name] != nil } ? rest.filter { controls[$0.name] == nil } : []
            rest.removeAll(where: beside.contains)
            let groups = controls.sorted { $0.key < $1.key }.map(\.value)
            let cases = try groups.map { try Self.cases(of: $0, in: environment) }
            let runner = try beside.isEmpty ? nil : Self.runner(for: beside, in: environment)
            let work = Work.controls(cases, beside: runner, in: environment)
            steps.append(Step(rows: rows(groups.flatMap(\.self) + beside), work: work))
        }
        guard !rest.isEmpty else { return }
        try steps.append(Step(rows: rows(rest), work: .drills(Self.runner(for: rest, in: environment))))
    }

    private static func runner(for items: [Shortfall.Item], in environment: DrillEnvironment) throws -> Runner
    {
        let names = items.filter { $0.kind == .fidelityGate }.map(\.name)
        let gates = names.isEmpty ? [] : try Selection(drills: names).choose(from: environment.profile).gates
        return Runner(
            Selection.Chosen(cases: try cases(of: items, in: environment), gates: gates), in: environment)
    }

    private static func cases(of items: [Shortfall.Item], in environment: DrillEnvironment) throws
        -> [DrillCase]
    {
        try items.filter { [.drill, .control].contains($0.kind) }.map { item in
            let all = try environment.profile.drill(named: item.name).cases.flatMap { [$0] + $0.variants }
            guard let one = all.first(where: { $0.name == item.case }) else {
                throw DrillError(
                    "RECOVERY_MAP.md has a case \"\(item.case)\" that drill \(item.name) lacks",
                    next: "drillctl map check")
            }
            return one
        }
    }

    private static func row(_ item: Shortfall.Item, in environment: DrillEnvironment) -> Row {
        let name = item.case.isEmpty ? item.name : "\(item.name) / \(item.case)"
        return (
            name + (item.kind == .control ? ", with an empty section" : "") + place(environment),
            item.lastSeconds ?? usualSeconds * Double(environment.provider.slowdown)
        )
    }

    /// The row for building a lab; none if it is in the cache.
    private static func build(_ lab: String, in environment: DrillEnvironment) async throws -> [Row] {
        guard try await !environment.builder().hasCheckpoint() else { return [] }
        let last = environment.profile.lastProvisioning(by: environment.timings)
        return [("build \(lab)\(place(environment))", last?.seconds)]
    }

    /// A row's suffix, such as `, profile cluster, on VMs`; empty for a project's only profile on containers.
    private static func place(_ environment: DrillEnvironment) -> String {
        (environment.checkout.profileNames.count > 1 ? ", profile \(environment.profile.name)" : "")
            + (environment.provider.capabilities.contains(.ownKernel) ? ", on VMs" : "")
    }
}
