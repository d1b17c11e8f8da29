extension ProfileMaterials {
    /// A group of files that a verdict is bound to by git's ids and modes, since no statement subject matches it exactly.
    ///
    /// The subject `harness` includes the ``bystanders``, `drill` covers one drill and not all, and `image` includes
    /// tools that are not in the repository.
    package enum Part: String, CaseIterable, Sendable { case modes, image, drill, harness }

    /// Folders of `Sources/` that no verdict depends on; a change in any other one outdates the verdicts.
    package static let bystanders = [
        "Features/Forward", "Features/GameDay", "Features/GatePlanning", "Features/Watch", "Judging/Gate",
        "Judging/Report",
        "Programs/drill-gate", "Programs/drillctl",
    ]
    /// The ``bystanders`` in a commit of version 1.7 or older, whose `Sources/` has no layer folders.
    private static let olderBystanders = ["GameDay", "Gate", "LiveLab", "Report", "drill-gate", "drillctl"]

    /// The folders with the drills that are written in Swift; the last two are for commits of older versions.
    private static let drills = [
        "Drills", "Sources/Labs/ProfileLab/Experiments", "Sources/Labs/DrillKit/Experiments",
        "Sources/DrillKit/Experiments",
    ]

    /// Whether a path, relative to the project, belongs to a part.
    package func contains(_ path: String, in part: Part) -> Bool {
        // If the digest `plays` covers the whole folder, it already includes these files.
        func own(_ names: String...) -> [String] { coversWholeFolder ? [] : names.map { "\(folder)/\($0)" } }
        return switch part {
        case .modes: coversWholeFolder && contains(path)
        case .image: path.lies(in: own("image", "tools"))
        case .drill: !isUsers && path.lies(in: Self.drills)
        case .harness:
            !isUsers && path.lies(in: SourceDigest.harness + own("human.yml", "offsite", Self.manifest))
                && !path.lies(
                    in: (Self.bystanders + Self.olderBystanders).map { "Sources/\($0)" } + Self.drills)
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
