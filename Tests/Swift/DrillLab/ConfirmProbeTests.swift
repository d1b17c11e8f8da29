import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// When a fault counts as gone after the recovery.
struct ConfirmProbeTests {
    /// The last word on a probe whose answers are letters: `h` holds, `-` does not, `t` times out; the last one repeats.
    private func end(of answers: String, within timeout: Duration) async throws -> (
        ConfirmProbe.Answer, asked: Int
    ) {
        var asked = 0
        let (answer, _) = try await ConfirmProbe.awaitEnd(within: timeout, every: .zero) {
            defer { asked += 1 }
            return switch answers.dropFirst(asked).first ?? answers.last {
            case "h": .holds("seen")
            case "t": .none("late")
            default: .doesNotHold
            }
        }
        return (answer, asked)
    }

    @Test(arguments: [("-", 2), ("t-", 3), ("h-", 6), ("-h--h-", 10)])
    func `a fault is gone after two misses in a row, and after five once it has been seen`(
        answers: String, asked: Int
    ) async throws {
        #expect(try await end(of: answers, within: .seconds(600)) == (.doesNotHold, asked))
    }

    @Test func `when the time is over, one lucky miss does not end it, and a timeout shows nothing`()
        async throws
    {
        #expect(try await end(of: "-h", within: .zero).0 == .holds("seen"))
        #expect(try await end(of: "t", within: .zero).0 == .none("late"))
    }
}
