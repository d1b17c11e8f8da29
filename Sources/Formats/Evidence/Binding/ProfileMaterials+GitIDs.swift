extension ProfileMaterials {
    /// A group of files that a verdict is bound to by git's ids and modes, since no statement subject matches it exactly.
    ///
    /// The subject `harness` includes the ``bystanders``, and `drill` covers one drill and not all.
    package enum Part: String, CaseIterable, Sendable { case modes, drill, harness }

    /// Folders of `Sources/` that no verdict depends on; a change in any other one outdates the verdicts.
    package static let bystanders = [
        "Features/Forward", "Features/GameDay", "Features/GatePlanning", "Features/Watch", "Judging/Gate",
        "Judging/Report",
        "Mac", "Programs/drill-gate", "Programs/drillctl",
    ]

    /// Whether a path, relative to the project, belongs to a part.
    package func contains(_ path: String, in part: Part) -> Bool {
        switch part {
        case .modes: contains(path)
        case .drill: !isUsers && path.lies(in: ["Drills"])
        case .harness:
            !isUsers && path.lies(in: SourceDigest.harness)
                && !path.lies(in: Self.bystanders.map { "Sources/\($0)" })
        }
    }

    /// The digest of each part by its name, from all files of a commit; a user's repository has only `modes`.
    package func digests(ofCommit files: [(path: String, mode: Substring, id: String)]) -> [String: String] {
        (isUsers ? [Part.modes] : Part.allCases).reduce(into: [:]) { digests, part in
            var ids: [String: String] = [:]
            for file in files where contains(file.path, in: part) {
                // `plays` has the contents of regular files, but neither a link's target nor a submodule's commit.
                if part != .modes || !file.mode.hasPrefix("100") {
                    ids[file.path] = "\(file.mode) \(file.id)"
                } else if file.mode != "100644" {
                    ids[file.path] = String(file.mode)
                }
            }
            digests[part.rawValue] = SourceDigest.of(ids)
        }
    }
}
