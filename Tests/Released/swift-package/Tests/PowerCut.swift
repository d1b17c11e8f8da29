import DrillKit
import DrillTesting
import Testing

struct PowerCut {
    @Test("PowerCut", arguments: try DrillCase.of("PowerCut"))
    func recovers(_ one: DrillCase) async throws { try await drill(one) }
}
