import Runbooks

/// Provides the digests of all materials for each row of the map, at one commit.
struct RowMaterials: Sendable {
    /// The digests that all rows of a profile share, by profile.
    private let profileMaterials: [String: [Material: String]]
    private let map: RecoveryMap?
    private var runbooks: [String: Runbook] = [:]
    private var runbooksWithCRLF: [String: Runbook] = [:]

    /// Reads the map and the runbooks of a commit.
    init(in repository: Repository, at commit: String, profileMaterials: [String: [Material: String]]) throws
    {
        self.profileMaterials = profileMaterials
        let mapText = try repository.text(GateConfiguration.mapFile, at: commit)
        map = mapText.flatMap { try? RecoveryMap(text: $0, name: GateConfiguration.mapFile) }
        for profile in profileMaterials.keys {
            runbooks[profile] = try? repository.runbook(of: profile, at: commit)
            runbooksWithCRLF[profile] = try? repository.runbook(of: profile, at: commit, lineEnding: "\r\n")
        }
    }

    func materials(of row: RecoveryMap.Row) -> [Material: String] {
        var materials = profileMaterials[row.profile] ?? [:]
        materials[.section] = sectionDigest(of: row, in: runbooks)
        let rowAtCommit = try? map?.row(profile: row.profile, drill: row.drill, section: row.section)
        materials[.mapRow] = rowAtCommit?.sha256
        return materials
    }

    /// Maps the digest of each row's section with CRLF line endings to the digest of the section as git stores it.
    ///
    /// A verdict records the CRLF digest if git converted the line endings when it checked out the runbook.
    func sectionDigestsByCRLFDigest(of rows: [RecoveryMap.Row]) -> [String: String] {
        var digests: [String: String] = [:]
        for row in rows {
            guard let crlfDigest = sectionDigest(of: row, in: runbooksWithCRLF) else { continue }
            digests[crlfDigest] = sectionDigest(of: row, in: runbooks)
        }
        return digests
    }

    private func sectionDigest(of row: RecoveryMap.Row, in runbooks: [String: Runbook]) -> String? {
        try? runbooks[row.profile]?.section(titled: row.section, drill: row.drill, case: nil).sha256
    }
}
