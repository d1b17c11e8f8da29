import Basics
package import DrillLab
import DrillManifest
import Evidence
import FaultsAndProbes
import Machines
import StrictYAML

/// The gate `Parity`: the lab runs what `parity.yml` declares, and that file declares every difference from production.
package struct Parity: Sendable {

    private let prod: ProdFacts?

    /// The gate for any profile, also one that does not list it; `prod` replaces the facts that its manifest names.
    package static func gate(of profile: Profile, prod: ProdFacts? = nil) -> FidelityGate {
        let parity = Parity(prod: prod ?? profile.prodFacts)
        return FidelityGate(name: "Parity", summary: "the lab is as parity.yml declares", judgesDrift: true) {
            try await parity.check($0, folder: profile.folder)
        }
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
        let undeclared = run.observed.filter { $0.comparison == .drift }.compactMap(\.observed)
        for check in checks {
            let seen = undeclared.contains(where: check.seen.contains) ? check.seen.asQuote : check.seen
            await run.record(check.name, holds: check.holds, seen: seen)
        }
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
                seen: holds ? seen : drift + ProdFacts.difference(of: seen, from: expected))
        }
    }

}
