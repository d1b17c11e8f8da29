import DrillKit
import DrillTesting
import Evidence
import Runbooks
import Testing

/// Drills of StorageCorruption that must not pass.
///
/// No file is damaged, a heal is skipped, a healer ends, or rotten copies get a vote.
@Suite(.onRequest, .lab())
struct StorageControls {
    static let signed = Control(experiment: .storageCorruption, name: "bytes flipped in a signed file")
    static let two = Control(experiment: .storageCorruption, name: "same file damaged on two of three")

    /// Makes both comparisons of the replicas find nothing, the first one and the one after the heal.
    static let nothingFound = Edit(of: "wrong=$(compare)", in: 2) { $0 + "; wrong=" }
    static let everybodyVotes = Edit.replacing(
        "ssh pi1 sudo lab-replica", with: "sed 's/ rotten / unsigned /' | ssh pi1 sudo lab-replica",
        inLineOf: "lab-replica judge")

    @Test func aDiskThatIsWholeIsUnproven() async throws {
        let verdict = try await Self.signed.verdict("fault switched off", fault: SwitchedOff.init)
        #expect(verdict.result == .unproven)
        #expect(verdict.reason.contains("all replicas are the same"), "\(verdict.reason)")
    }

    /// GlusterFS may report that nothing is left to heal, but only the digests of the files on the disks prove it.
    @Test func aHealThatIsSkippedIsFoundByTheDigests() async throws {
        try await Self.signed.fails("nothing set aside", after: [Self.nothingFound], because: "files differ")
    }

    /// Two copies that rotted the same way outvote the right one if their signatures are ignored.
    @Test func aVoteOfRottenCopiesIsFoundOut() async throws {
        try await Self.two.fails(
            "rotten copies have a voice", after: [Self.everybodyVotes],
            because: "not as before the fault: on the volume")
    }

    /// The replicas are equal then, but a machine that is down next would never catch up.
    static let healerEnded = Edit(of: "all three replicas are the same") {
        $0 + "; ssh pi2 sudo pkill --full '[g]lustershd'"
    }

    @Test func aHealerThatEndedIsFoundOut() async throws {
        try await Self.signed.fails(
            "a healer ended", after: [Self.healerEnded], because: "pi2: nothing heals the replica")
    }

    /// Removals that still pass, each with its reason.
    static let mayGo = [
        "Have the volume heal":
            "what a step before it looked at is marked, and the volume heals twice a minute by itself",
        "See that all three replicas are there":
            "they are: it keeps a missing one from being taken for a wrong one",
        "Wait until the app says": "settling asks the app all the same",
    ]

    @Test("each step removed in turn", arguments: Self.signed.inTurn)
    func removed(_ removal: Removal) async throws {
        try await Self.signed.fails(without: removal, butFor: Self.mayGo)
    }
}
