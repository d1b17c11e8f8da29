import DrillKit
import DrillTesting
import Testing

struct TheCartsAreGone {
    @Test("The carts are gone", arguments: try DrillCase.of("TheCartsAreGone"))
    func recovers(_ one: DrillCase) async throws { try await drill(one) }
}
