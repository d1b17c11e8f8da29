import DrillComponents

/// Uses what has moved out of DrillComponents through that import alone.
func useNamesOfComponents(_ store: DrillComponents.SecretStore) throws -> [String: String] {
    try SecretStore(folder: store.folder).secrets()
}
