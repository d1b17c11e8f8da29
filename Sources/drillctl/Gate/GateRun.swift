import DrillComponents
import DrillKit
import DrillRunner
import Evidence
import Foundation
import Gate
import Machines
import Runbooks

/// What `gate --run` has `apply`, `mutate` and `run` do, in their order.
struct GateRun {
    private struct Step {
        /// The rows of the forecast: what is run, and how many seconds that may take.
        let rows: [(what: String, seconds: Double?)]
        let passes: () async throws -> Bool
    }

    /// How long a case is taken to last on containers if it has never run.
    private static let usualSeconds = 60.0

    private var steps: [Step] = []
    private var rehearsals: [Rehearsal] = []

    /// Finds everything that is needed, so that a mistake shows before a lab starts; ``close()`` must follow.
    init(of shortfall: Shortfall) async throws {
        do {
            for (profile, items) in Dictionary(grouping: shortfall.items, by: \.profile).sorted(by: {
                $0.key < $1.key
            }) {
                let usual = try DrillEnvironment(profile: profile)
                guard (try? WorkingTree.top(around: usual.checkout.path)) == shortfall.project else {
                    throw DrillError(
                        "the gate reads its configuration from \(shortfall.project), but drills would run from \(usual.checkout.path)",
                        next: "leave DRILL_ROOT out")
                }
                // It comes first, since it needs only the base's lab.
                if let item = items.first(where: { $0.kind == .apply }) {
                    try await addApply(item, in: usual, since: shortfall.base)
                }
                let others = items.filter { $0.kind != .apply }
                let needVMs = try others.filter {
                    try Self.cases(of: [$0], in: usual).contains { usual.skipping($0) != nil }
                }
                try await add(others.filter { !needVMs.contains($0) }, in: usual)
                if !needVMs.isEmpty {
                    try await add(
                        needVMs, in: DrillEnvironment(profile: profile, provider: "qemu"))
                }
            }
        } catch {
            close()
            throw error
        }
    }

    /// What will be run, and for how long.
    var forecast: String {
        let rows = steps.flatMap(\.rows)
        let total = rows.compactMap(\.seconds).reduce(0, +)
        let more = rows.contains { $0.seconds == nil } ? " and a first build" : ""
        let table = Table.columns(
            rows.map { ["  \($0.what)", $0.seconds?.rounded().asTime ?? "some minutes"] })
        return "this will run, for about \(Int((total / 60).rounded(.up))) min\(more):\n\(table)\n"
    }

    /// Runs the steps until one does not pass.
    func run() async throws {
        for step in steps {
            let passed = try await step.passes()
            answer("")
            guard passed else {
                return tell("stopped, since that did not pass; `gate --run` resumes from here")
            }
        }
    }

    func close() { for rehearsal in rehearsals { rehearsal.remove() } }

    private mutating func addApply(_ item: Shortfall.Item, in usual: DrillEnvironment, since base: String)
        async throws
    {
        var rehearsal = try Rehearsal(in: usual, since: base)
        rehearsals.append(rehearsal)
        // A limit that only a running unit shows is known from the verdict of an earlier try.
        if !rehearsal.change.filesWithLowerMemoryLimits.isEmpty || item.needsLimits {
            rehearsal = try Rehearsal(
                in: DrillEnvironment(profile: item.profile, provider: "qemu"), since: base)
            rehearsals.append(rehearsal)
        }
        let rows =
            try await Self.build("the base's lab", in: rehearsal.base())
            + [Self.row(item, in: rehearsal.environment)]
        steps.append(Step(rows: rows) { [rehearsal] in try await rehearsal.passes() })
    }

    /// Adds the controls, and after them the drills and fidelity gates, whose evidence then vouches for theirs.
    private mutating func add(_ items: [Shortfall.Item], in environment: DrillEnvironment) async throws {
        guard !items.isEmpty else { return }
        try await Self.runner(for: items, in: environment).check()
        var build = try await Self.build("the lab with the change", in: environment)
        func rows(_ items: [Shortfall.Item]) -> [(what: String, seconds: Double?)] {
            defer { build = [] }
            return build + items.map { Self.row($0, in: environment) }
        }
        let controls = Dictionary(grouping: items.filter { $0.kind == .control }, by: \.name)
        for (_, own) in controls.sorted(by: { $0.key < $1.key }) {
            let cases = try Self.cases(of: own, in: environment)
            steps.append(
                Step(rows: rows(own)) {
                    let report = try await Mutate.report(
                        on: cases, in: environment, parts: [.empty], resumes: false)
                    answer(Mutate.text(report))
                    return report.isSound
                })
        }
        let rest = items.filter { $0.kind != .control }
        guard !rest.isEmpty else { return }
        let runner = try Self.runner(for: rest, in: environment)
        steps.append(Step(rows: rows(rest)) { try await runner.passes(stopsEarly: true) })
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

    private static func row(_ item: Shortfall.Item, in environment: DrillEnvironment) -> (
        what: String, seconds: Double?
    ) {
        let name = item.case.isEmpty ? item.name : "\(item.name) / \(item.case)"
        return (
            name + (item.kind == .control ? ", with an empty section" : "") + place(environment),
            item.lastSeconds ?? usualSeconds * Double(environment.provider.slowdown)
        )
    }

    /// The row for building a lab; none if it is in the cache.
    private static func build(_ lab: String, in environment: DrillEnvironment) async throws -> [(
        what: String, seconds: Double?
    )] {
        guard try await !environment.builder().hasCheckpoint() else { return [] }
        let last = environment.manifestProfile?.lastProvisioning(by: environment.timings)
        return [("build \(lab)\(place(environment))", last?.seconds)]
    }

    /// Names profile and provider, where they are not the obvious ones.
    private static func place(_ environment: DrillEnvironment) -> String {
        (environment.checkout.profileNames.count > 1 ? ", profile \(environment.profile.name)" : "")
            + (environment.provider.capabilities.contains(.ownKernel) ? ", on VMs" : "")
    }
}
