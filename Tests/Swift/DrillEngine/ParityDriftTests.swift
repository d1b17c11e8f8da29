import Evidence
import Testing

@testable import DrillEngine

/// What runs in the guests must be what `parity.yml` declares, or nothing is injected.
@Suite struct ParityDriftTests {
    @Test(arguments: [
        ("2.7.2", nil),
        ("2.7.1", "the lab is not as parity.yml declares: Vault is declared 2.7.2, seen 2.7.1"),
    ])
    func isToldWithWhatWasSeen(seen: String, words: String?) {
        let vault = ParityObservation(component: "Vault", prod: "in k3s", expected: "2.7.2", observed: seen)
        let k3s = ParityObservation(component: "k3s", prod: "v1.34.3+k3s1", expected: nil, observed: nil)
        #expect(
            Inspection.Parity(observations: [k3s, vault], substitutions: []).drift?.withoutQuoteMarks == words
        )
    }
}
