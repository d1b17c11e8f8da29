/// A test of whether a service creates some of its files again when they are missing.
///
/// Such files do not count as data. The test uses the lab as it was before the change. It stops the service, deletes the
/// files, and starts the service again.
package struct RemakeTrial: Encodable, Sendable {
    /// If a change has overwritten or deleted more files than this, no trial is made.
    ///
    /// So many files are unlikely to be only the files that a program creates for itself.
    private static let mostFiles = 200

    package let machine: String
    /// The path of each file, by the id of its item.
    let paths: [String: String]
    let units: [String]
    let containers: [String]

    /// Plans the tests that show whether services create the overwritten or deleted files again.
    ///
    /// - Parameter base: The survey before the change.
    /// - Returns: The tests, or an empty list if more than ``mostFiles`` files are affected.
    package static func all(for differences: [SurveyComparison.ItemFinding], in base: LabSurvey) -> [Self] {
        let changedIDs = Set(differences.map(\.item.id))
        let files = LabFile.all(in: base).filter { changedIDs.contains($0.item.id) && isWorthTrying($0) }
        guard files.count <= mostFiles else { return [] }
        let filesByServices = Dictionary(grouping: files, by: \.services)
        let trials = filesByServices.compactMap { services, files in
            trial(of: files, ownedBy: services, in: base)
        }
        return trials.sorted { $0.sortedIDs.lexicographicallyPrecedes($1.sortedIDs) }
    }

    private static func isWorthTrying(_ file: LabFile) -> Bool {
        let hasDigest = file.item.facts["content"] != nil
        // A private key always counts as data, because a key that is created again is another key.
        let isPrivateKey = file.item.worth == .key
        return hasDigest && !isPrivateKey
    }

    private static func trial(of files: [LabFile], ownedBy services: Set<String>, in base: LabSurvey) -> Self?
    {
        let units = base.items(.unit).filter { services.contains($0.service) }
        let containers = base.items(.container).filter { services.contains($0.service) }
        let paths = Dictionary(uniqueKeysWithValues: files.map { ($0.item.id, $0.path) })
        guard !units.isEmpty || !containers.isEmpty else { return nil }
        return Self(
            machine: files[0].machine, paths: paths, units: units.map(\.name),
            containers: containers.map(\.name))
    }

    private var sortedIDs: [String] { paths.keys.sorted() }
}
