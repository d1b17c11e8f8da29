import LabInfrastructure

/// Uses what has moved out of LabInfrastructure through that import alone.
func useNamesOfInfrastructure(_ store: LabInfrastructure.SecretStore) throws -> [String: String] {
    try SecretStore(folder: store.folder).secrets()
}
