import TestSupport
import Testing

/// `verify` and the gate say how to go on with damaged evidence, and their commands work.
@Suite(.slow) struct DamagedEvidenceGateTests {
    /// A script that runs the command in the gate's advice which begins with these words.
    private static func following(_ words: String) -> String {
        #"eval "$(drillctl gate | grep -oP ': \K\#(words).*')""#
    }

    @Test func `a damaged verdict is restored from the branch`() async throws {
        let one = try await Laptop.first()
        try await one.promote()
        try await one.sh("truncate --size=20 evidence/2*/*/*/verdict.json")
        for command in ["verify", "gate", "gate --run"] {
            try await one.expect(
                "! drillctl \(command)", says: "verdict.json has changed", "git archive", "mv ")
        }
        try await one.sh("\(Self.following("git archive")); drillctl verify; drillctl gate")
    }

    @Test(arguments: [
        "sed -i 1s/J/K/ evidence/chain.jsonl", "mv evidence/2*/run.json ..; mkfifo evidence/latest/run.json",
    ])
    func `after a new chain, committed verdicts still count, and new ones can be committed`(damage: String)
        async throws
    {
        let one = try await Laptop.first()
        try await one.promote()
        try await one.expect("\(damage); ! drillctl verify", says: "next: or begin a new chain")
        try await one.sh("\(Self.following("mv ")); drillctl gate; [ -z \"$(git status --porcelain)\" ]")
        try await one.promote()
        try await one.sh("drillctl verify; \(Laptop.ci)")
    }
}
