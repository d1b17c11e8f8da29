import Basics

/// Where a lab has the secrets of its own secret store.
package struct SecretPlaces: Codable, Sendable {
    /// The names of the secrets, by the label of a file, a journal or an object.
    private let names: [String: Set<String>]

    package init(_ names: [String: Set<String>]) { self.names = names }

    /// The places that have a secret which they did not have earlier, each with the names of those secrets.
    ///
    /// A secret that the earlier search has not seen anywhere may be the successor of one that was there.
    package func new(since earlier: SecretPlaces, renewed: Set<String>) -> [(
        place: String, secrets: [String]
    )] {
        let old = earlier.names.map { (place: Place($0.key), names: $0.value) }
        return names.sorted { $0.key < $1.key }.compactMap { label, secrets in
            let place = Place(label)
            let had = Set(old.filter { place.isSame(as: $0.place) }.flatMap(\.names))
            let new = secrets.subtracting(had).subtracting(had.isEmpty ? [] : renewed)
            return new.isEmpty ? nil : (label, new.sorted())
        }
    }
}

private struct Place {
    private let machine: Substring
    /// Its label without the machine, and without the ids and times that are new for each container or each backup.
    private let shape: String
    private let isOfPod: Bool

    init(_ label: String) {
        machine = label.prefix { $0 != ":" }
        shape = String(label.dropFirst(machine.count)).replacing(/[0-9a-f-]{12,}|\d+/, with: "0")
        isOfPod = label.contains(/\/(pods|containerd)\//)
    }

    /// A pod may move to another machine, and a file may be kept aside with its folder, or under a longer name.
    func isSame(as old: Place) -> Bool {
        guard machine == old.machine || isOfPod else { return false }
        return shape == old.shape
            || (shape.hasPrefix(": file ") && shape.fileName.hasPrefix(old.shape.fileName))
    }
}
