import Boundary
import Foundation
import Testing

/// How the runbook's own tool, `lab-replica judge`, tells wrong copies from right ones.
struct ReplicaJudgeTests {
    @Test(
        arguments: [
            // Three of a kind are right, signed or not.
            ("pi1 -60 aa signed x, pi2 -60 aa unsigned x, pi3 -60 aa signed x", "", 0),
            // Without signatures, the majority is right.
            ("pi1 -60 aa unsigned x, pi2 -60 bb unsigned x, pi3 -60 aa unsigned x", "pi2 x", 0),
            // pi2's wrong bytes were signed, so its signature vouches for them, but the other two outvote it.
            ("pi1 -60 aa signed x, pi2 -60 bb signed x, pi3 -60 aa signed x", "pi2 x", 0),
            // Two rotten copies do not outvote the right one.
            ("pi1 -60 bb rotten x, pi2 -60 aa signed x, pi3 -60 bb rotten x", "pi1 x, pi3 x", 0),
            // A copy is missing.
            ("pi1 -60 aa signed x, pi3 -60 aa signed x", "pi2 x", 0),
            // If it is unknown which copy is right, none is named.
            ("pi1 -60 aa unsigned x, pi2 -60 bb unsigned x, pi3 -60 cc rotten x", "", 3),
            // Names may have spaces.
            ("pi1 -60 aa signed a b, pi2 -60 bb rotten a b, pi3 -60 aa signed a b", "pi2 a b", 0),
            // A file that is being written to is not judged. Some disks may get a write before the moment of the
            // comparison, and others after it.
            ("pi1 3 aa unsigned x, pi2 4 bb unsigned x", "", 0),
            ("pi1 -1 aa unsigned x, pi2 1 bb unsigned x, pi3 -1 cc unsigned x", "", 0),
            // A copy that is still being healed counts as missing.
            ("pi1 -60 aa signed x, pi2 2 aa unsigned x, pi3 -60 aa signed x", "pi2 x", 0),
            // A file that one machine still writes, and the others do not have yet, is left alone.
            ("pi2 0 aa unsigned x", "", 0),
        ] as [(String, String, Int32)])
    func namesTheWrongCopiesAndNoOther(_ copies: String, _ wrong: String, _ status: Int32) async throws {
        let tool = URL(filePath: #filePath).deletingLastPathComponent().appending(
            path: "../../../Fixtures/lab/plays/files/lab-replica")
        let ended = try await HostCommand.run(
            ["python3", tool.path, "judge", "pi1", "pi2", "pi3"],
            input: Array((copies.replacing(", ", with: "\n") + "\n").utf8), deadline: .seconds(60))
        #expect(ended.text == (wrong.isEmpty ? "" : wrong.replacing(", ", with: "\n") + "\n"))
        #expect(ended.exit == status, "\(ended.errorText)")
    }
}
