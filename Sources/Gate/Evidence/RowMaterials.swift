import Runbooks

/// The digests, at a commit, of everything that a verdict on a row of the map depends on.
struct RowMaterials: Sendable {
    private let files: [String: [Material: String]]
    private let map: RecoveryMap?
    private var runbooks: [String: Runbook] = [:]
    private var runbooksWithCRLF: [String: Runbook] = [:]

    /// Reads the map and the runbooks; `files` has the materials that all rows of a profile share.
    init(in repository: Repository, at commit: String, files: [String: [Material: String]]) throws {
        self.files = files
        map = try repository.text(GateConfiguration.mapFile, at: commit).flatMap {
            try? RecoveryMap(text: $0, name: GateConfiguration.mapFile)
        }
        for profile in files.keys {
            runbooks[profile] = try? repository.runbook(of: profile, at: commit)
            runbooksWithCRLF[profile] = try? repository.runbook(of: profile, at: commit, lineEnding: "\r\n")
        }
    }

    func materials(of row: RecoveryMap.Row) -> [Material: String] {
        var materials = files[row.profile] ?? [:]
        materials[.section] = section(of: row, in: runbooks)
        materials[.mapRow] =
            (try? map?.row(profile: row.profile, drill: row.drill, section: row.section))?.sha256
        return materials
    }

    /// The digests of the rows' sections, by those that they have where git checks the runbook out with CRLF.
    func storedSections(of rows: [RecoveryMap.Row]) -> [String: String] {
        rows.reduce(into: [:]) { stored, row in
            if let digest = section(of: row, in: runbooksWithCRLF) {
                stored[digest] = section(of: row, in: runbooks)
            }
        }
    }

    private func section(of row: RecoveryMap.Row, in runbooks: [String: Runbook]) -> String? {
        try? runbooks[row.profile]?.section(titled: row.section, drill: row.drill, case: nil).sha256
    }
}
