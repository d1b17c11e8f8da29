extension CheckpointBuilder {
    /// Whether the checkpoint is in the cache; nothing is built.
    package func hasCheckpoint() async throws -> Bool {
        do {
            _ = try await Cache.$onlyFinds.withValue(true) { try await provider.checkpoint(for: self) }
            return true
        } catch is Cache.Missing {
            return false
        }
    }
}
