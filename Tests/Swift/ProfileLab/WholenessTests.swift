import Boundary
import Testing

@testable import ProfileLab

/// If a lab is not whole, the error names every part that is not.
struct WholenessTests {
    private static func never(_ what: String) async throws -> String {
        try await eventually(what, within: .seconds(1), every: .milliseconds(50)) {
            throw NotYet("\(what) is not")
        }
    }

    @Test func whatIsWholeIsSeenByPart() async throws {
        let seen = try await Wholeness(["one": { "yes" }, "two": { "as well" }]).seen()
        #expect(seen.mapValues(\.words) == ["one": "yes", "two": "as well"])
    }

    /// The first part that fails must not hide the others.
    @Test func everyPartThatLacksIsTold() async throws {
        let lab = Wholeness([
            "volume": { try await Self.never("the volume") }, "vault": { try await Self.never("Vault") },
            "disks": { "each accepts writes" },
        ])
        let error = await #expect(throws: Unhealthy.self) { try await lab.seen() }
        let words = try #require(error).description
        #expect(words.contains("Vault is not") && words.contains("the volume is not"))
        #expect(!words.contains("disks"))
    }

    /// A part that is known not to be whole decides, even if another could not be asked.
    @Test func whatLacksWeighsMoreThanWhatCouldNotBeAsked() async throws {
        let broken: @Sendable () async throws -> String = { throw DrillError("no agent") }
        await #expect(throws: Unhealthy.self) {
            try await Wholeness(["a": broken, "b": { try await Self.never("b") }]).seen()
        }
        await #expect(throws: DrillError.self) { try await Wholeness(["a": broken]).seen() }
    }

    @Test func whoeverIsCutOffSaysSo() async throws {
        let task = Task {
            try await Wholeness(["one": { try await eventually("one", within: .seconds(60)) { nil } }]).seen()
        }
        task.cancel()
        await #expect(throws: CancellationError.self) { try await task.value }
    }
}
