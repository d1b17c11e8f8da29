import Testing

@testable import Gate

/// Verdicts of a lab that could reach hosts outside while it was drilled.
struct ReachableHostsTests {
    private static let play = "Fixtures/cluster/plays/vault.yml"

    @Test(arguments: [
        (#"hosts: [quay.io, "*.quay.io"], classes: [ansible, vault], expires: 2027-02-28"#, nil),
        (#"hosts: [quay.io], classes: [ansible, vault], expires: 2027-02-28"#, #"`hosts: ["*.quay.io"]`"#),
        (
            #"hosts: ["*"], classes: [ansible, vault], expires: 2027-02-28"#,
            #"`hosts: ["*.quay.io", quay.io]`"#
        ),
        (#"hosts: [quay.io, "*.quay.io"], classes: [ansible], expires: 2027-02-28"#, "only by a grant"),
        (
            #"hosts: [quay.io, "*.quay.io"], classes: [ansible, vault], expires: 2026-01-01"#,
            "only by a grant"
        ),
    ])
    func `count only by a grant for each host and class`(grant: String, refusal: String?) throws {
        let configuration = try Facts.readConfiguration(changing: "policy.yml") {
            "\($0)  - {component: downloads, reason: r, owner: o, \(grant)}\n"
        }
        var verdicts = try Facts(configuration: configuration).verdicts(
            "after", touching: [Self.play], sections: "")
        for index in verdicts.indices { verdicts[index].reachableHosts = ["*.quay.io", "quay.io"] }
        let gate = PromotionGate(
            configuration: configuration, verdicts: verdicts, requiresSignature: false, asked: [],
            now: Facts.now
        ) {
            Facts.materials($0, touching: [Self.play], sections: "")
        }
        let decision = try gate.decide(
            ChangeDiff(
                diff: "diff --git a/\(Self.play) b/\(Self.play)\nindex 1111111..2222222 100644\n"
                    + "--- a/\(Self.play)\n+++ b/\(Self.play)\n@@ -0,0 +1 @@\n+# more\n"))
        #expect(decision.isAccepted == (refusal == nil), "\(decision.allReasons)")
        #expect(
            refusal.map { words in decision.allReasons.contains { $0.contains(words) } } ?? true,
            "\(decision.allReasons)")
    }
}
