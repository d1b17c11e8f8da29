import DrillKit
import DrillTesting
import Testing

struct RedisIsDown {
    @Test("Redis is down", arguments: try DrillCase.of("RedisIsDown"))
    func recovers(_ one: DrillCase) async throws { try await drill(one) }
}
