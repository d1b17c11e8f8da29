import Runbooks

/// The digests of each drill's inputs (``Material``) at one commit, looked up by the drill's row in the map.
struct RowMaterials: Sendable {
    private let profileMaterials: [String: [Material: String]]
    private let map: RecoveryMap?
    private var runbooks: [String: Runbook] = [:]
    private var runbooksWithCRLF: [String: Runbook] = [:]

    /// Reads the map and the runbooks of a commit; one that cannot be parsed is treated as missing.
    ///
    /// Each runbook is also read with CRLF line endings, because a drill may have run in a checkout that has them.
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
        // The change may have edited the row, and `row` may be the old version. So use the row from this commit's map.
        let rowAtCommit = try? map?.row(profile: row.profile, drill: row.drill, section: row.section)
        materials[.mapRow] = rowAtCommit?.sha256
        return materials
    }

    /// Git can convert line endings to CRLF when it checks out the runbook.
    ///
    /// A verdict then records the CRLF digest, although the section is unchanged. With this table, it still counts.
    func sectionDigestsByCRLFDigest(of rows: [RecoveryMap.Row]) -> [String: String] {
        var digests: [String: String] = [:]
        for row in rows {
            guard let crlfDigest = sectionDigest(of: row, in: runbooksWithCRLF) else { continue }
            digests[crlfDigest] = sectionDigest(of: row, in: runbooks)
        }
        return digests
    }

    /// The commands of a drill's section; nil if it cannot be read.
    func commands(of drill: RequiredRun) -> String? {
        guard let title = drill.section else { return nil }
        let section = try? runbooks[drill.profile]?.section(titled: title, drill: drill.drill, case: nil)
        return section?.steps.flatMap(\.blocks).map(\.script).joined(separator: "\n")
    }

    private func sectionDigest(of row: RecoveryMap.Row, in runbooks: [String: Runbook]) -> String? {
        try? runbooks[row.profile]?.section(titled: row.section, drill: row.drill, case: nil).sha256
    }
}
