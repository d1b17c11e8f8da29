/// A test of whether a service makes some of its files again, so that they are no data.
///
/// The service is stopped in the base's lab, the files are deleted, and the service is started again.
package struct RemakeTrial: Encodable, Sendable {
    /// With more changed files than this, the change has not merely replaced a program's own state.
    private static let mostFiles = 200

    package let machine: String
    /// The path of each file, by the id of its item.
    let paths: [String: String]
    let units: [String]
    let containers: [String]

    /// One trial for each service whose files a change has overwritten or deleted.
    package static func all(for differences: [SurveyComparison.ItemFinding], in base: LabSurvey) -> [Self] {
        let changed = Set(differences.map(\.item.id))
        let files = LabFile.all(in: base).filter { file in
            changed.contains(file.item.id) && file.item.facts["content"] != nil && file.item.worth != .key
        }
        guard files.count <= mostFiles else { return [] }
        let trials = Dictionary(grouping: files, by: \.services).compactMap { services, files -> Self? in
            func names(_ kind: LabSurvey.Kind) -> [String] {
                base.items(kind).filter { services.contains($0.service) }.map(\.name)
            }
            let trial = Self(
                machine: files[0].machine,
                paths: Dictionary(uniqueKeysWithValues: files.map { ($0.item.id, $0.path) }),
                units: names(.unit), containers: names(.container))
            return trial.units.isEmpty && trial.containers.isEmpty ? nil : trial
        }
        return trials.sorted { $0.paths.keys.sorted().lexicographicallyPrecedes($1.paths.keys.sorted()) }
    }
}
