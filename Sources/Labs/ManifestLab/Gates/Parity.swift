package import DrillEngine
import DrillManifest
import Evidence
package import FaultsAndProbes
import Machines
package import StrictYAML

/// The gate `Parity`: the lab runs what `parity.yml` declares, and that file declares every difference from production.
package struct Parity: GateComponent {
    package static let summary = "the lab is as parity.yml declares"
    package static let judgesDrift = true

    private let prod: ProdFacts?

    package init(_ node: YAMLNode, _ components: Components) throws {
        prod = try node.mapping(keys: ["prod"])["prod"].map { node in
            let path = try components.files.path(node)
            return try ProdFacts(contentsOf: "\(components.files.folder)/\(path)", name: path)
        }
    }

    private init(prod: ProdFacts?) { self.prod = prod }

    /// The gate for any profile, also one that does not list it; `prod` replaces the facts that its manifest names.
    package static func gate(in environment: DrillEnvironment, prod: ProdFacts?) -> FidelityGate {
        let listed = environment.manifestProfile.gateComponents["Parity"] as? Parity
        let parity = Parity(prod: prod ?? listed?.prod)
        return FidelityGate(name: "Parity", summary: summary, judgesDrift: judgesDrift) { run in
            try await parity.check(run, folder: environment.profile.folder)
        }
    }

    package func check(_ run: CheckRun, of profile: ManifestProfile, in testbed: Testbed) async throws {
        try await check(run, folder: profile.folder)
    }

    private func check(_ run: CheckRun, folder: String) async throws {
        var checks = Self.checks(of: run.observed)
        if let prod {
            checks += try prod.checks(
                against: ParityManifest(
                    contentsOf: "\(folder)/parity.yml", architecture: Architecture.host.kernelName),
                observed: run.observed)
        }
        if let prod, prod.comparesAny(of: run.observed) {
            await run.amend { $0.productionFacts = prod.file }
            await run.note(
                "Production's facts are those of \(prod.file). \(prod.origin ?? "Keep that file current.")")
            let missing = prod.missing(from: run.observed)
            if !missing.isEmpty {
                await run.note("Prod's facts do not include: \(missing.joined(separator: ", ")).")
            }
        } else {
            await run.note(
                "Nothing was compared with production itself, so this is unproven for `drillctl gate`. Name its facts in `gates.Parity.prod`."
            )
        }
        for check in checks { await run.record(check.name, holds: check.holds, seen: check.seen) }
    }

    /// A check for each component that the lab has; one that is declared as absent has nothing to observe.
    static func checks(of observed: [ParityObservation]) -> [Verdict.Check] {
        observed.compactMap { observation in
            guard let expected = observation.expected else { return nil }
            let seen = observation.observed ?? ""
            let holds = observation.comparison == .ok
            let drift = "declared \(expected), seen \(seen.isEmpty ? "nothing" : seen)"
            return Verdict.Check(
                name: observation.component, holds: holds,
                seen: holds ? seen : drift + difference(of: seen, from: expected))
        }
    }

    /// How two comma-separated lists differ, as ` (missing: a; undeclared: b)`; empty if neither text is a list.
    static func difference(of seen: String, from expected: String) -> String {
        let has = seen.split(separator: ", ")
        let wanted = expected.split(separator: ", ")
        guard has.count > 1 || wanted.count > 1 else { return "" }
        let parts = [
            ("missing", wanted.filter { !has.contains($0) }),
            ("undeclared", has.filter { !wanted.contains($0) }),
        ].filter { !$1.isEmpty }.map { "\($0): \($1.joined(separator: ", "))" }
        return parts.isEmpty ? "" : " (\(parts.joined(separator: "; ")))"
    }
}
