import Testing

@testable import Boundary

/// How `eventually` treats the errors that its probe throws.
@Suite struct EventuallyTests {
    @Test func `a hopeless wait within another ends both at once`() async throws {
        let error = await #expect(throws: WaitError.self) {
            try await eventually("the outer", within: .seconds(20)) {
                try await eventually("the inner", within: .seconds(20)) { () -> Int? in
                    throw Hopeless("it is gone")
                }
            }
        }
        #expect(error?.hopeless == true)
        #expect(error?.what == "the outer" && error?.lastSeen.contains("it is gone") == true)
    }
}
