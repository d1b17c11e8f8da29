import Provisioning

/// For each replica of a volume, a digest of the volume's content at each snapshot.
struct ReplicaDigests {
    let snapshots: [String]
    /// By replica and then by snapshot; an image that is missing has no entry.
    let digests: [ReplicaFolder: [String: String]]

    /// The first snapshot whose images differ, with each replica's digest; nil if there is none.
    var difference: String? {
        guard let snapshot = snapshots.first(where: { distinct($0).count > 1 }) else { return nil }
        let each = folders.compactMap { folder in
            digests[folder]?[snapshot].map { "\(folder) \($0.prefix(12))" }
        }
        return "snapshot \(snapshot) differs: \(each.joined(separator: ", "))"
    }

    /// Checks that every replica has every snapshot with the same content, and that it is not the damaged one.
    ///
    /// - Parameter damaged: For each replica, the images that contain injected damage.
    func requireIdentical(damaged: [ReplicaFolder: [String]]) throws {
        for folder in folders {
            guard let missing = snapshots.first(where: { digests[folder]?[$0] == nil }) else { continue }
            throw NotYet("\(folder) has no image of snapshot \(missing)")
        }
        if let difference { throw NotYet(difference) }
        let spoiled = folders.compactMap { folder in damaged[folder]?.first.map { (folder, $0) } }
        guard let (folder, image) = spoiled.first else { return }
        throw NotYet(
            spoiled.count == folders.count
                ? "\(image) is corrupted in every replica: the damage was copied"
                : "\(folder) still has the damage, in \(image)")
    }

    private var folders: [ReplicaFolder] { digests.keys.sorted { $0.description < $1.description } }

    private func distinct(_ snapshot: String) -> Set<String> {
        Set(digests.values.compactMap { $0[snapshot] })
    }
}

extension ReplicaDigests {
    /// Reads all replicas at the same time.
    init(of snapshots: [String], in folders: [ReplicaFolder], testbed: Testbed) async throws {
        let digests = try await withThrowingTaskGroup(of: (ReplicaFolder, [String: String]).self) { group in
            for folder in folders {
                group.addTask { (folder, try await folder.digests(of: snapshots, in: testbed)) }
            }
            return try await group.reduce(into: [:]) { $0[$1.0] = $1.1 }
        }
        self.init(snapshots: snapshots, digests: digests)
    }
}
