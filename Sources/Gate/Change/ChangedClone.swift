import DrillManifest
import Evidence

/// The repository that contains the change, if that is not the project itself but one of its clones.
///
/// A clone is another repository of the user, such as the repository of an app. A profile copies it into the lab.
struct ChangedClone: Sendable {
    /// The folder under which the rules see this repository's files, with a final slash, such as `clones/webapp/`.
    let pathPrefix: String
    /// The profiles that copy this repository into their labs.
    let profiles: Set<String>
    /// Two outlines for each of the ``profiles``: with this repository's files before the change, and after it.
    let outlines: [ProfileOutline]

    /// Finds the changed repository among the repositories that the project's profiles copy into their labs.
    ///
    /// - Throws: ``GateError`` if no profile uses the changed repository.
    static func find(in lab: LabRepositories, among clones: LabRepositories.ClonesByProfile) throws
        -> ChangedClone
    {
        let changed = lab.changed
        let project = lab.project
        let namesByProfile = clones.compactMapValues { clonesOfProfile in
            clonesOfProfile.first { _, clone in clone.repository.path == changed.repository.path }?.key
        }
        // Profiles may give the repository different names. Taking the smallest makes the choice repeatable.
        guard let name = namesByProfile.values.min() else {
            throw GateError(
                "no profile in \(project.baseName) of \(project.repository.path) seeds \(changed.repository.path); "
                    + "name it in a `git` step of `provision`, with `schema: 2`")
        }
        let pathPrefix = SeededClone.place(of: name) + "/"
        var outlines: [ProfileOutline] = []
        for profile in namesByProfile.keys {
            for commit in [changed.base, changed.head] {
                outlines.append(try outline(of: profile, in: lab, cloneAt: commit, below: pathPrefix))
            }
        }
        return ChangedClone(pathPrefix: pathPrefix, profiles: Set(namesByProfile.keys), outlines: outlines)
    }

    /// Reads a profile as if it contained the changed repository in a subfolder, such as `clones/webapp/`.
    ///
    /// The profile's own files come from the project's base. The files in the subfolder come from `commit`.
    private static func outline(
        of profile: String, in lab: LabRepositories, cloneAt commit: String, below pathPrefix: String
    ) throws -> ProfileOutline {
        let project = lab.project
        let clone = lab.changed.repository
        let projectPaths = try project.repository.regularFiles(at: project.base).map(\.path)
        let folder = project.repository.profile(profile, at: project.base).path(pathPrefix)
        let clonePaths = try clone.regularFiles(at: commit).map { folder + $0.path }
        return ProfileOutline(profile: profile, among: projectPaths + clonePaths) { path in
            guard path.hasPrefix(folder) else { return try? project.repository.text(path, at: project.base) }
            return try? clone.text(String(path.dropFirst(folder.count)), at: commit)
        }
    }

    /// Removes ``pathPrefix`` from a path, which gives the file's path inside the clone.
    func pathInClone(of path: String) -> String { String(path.dropFirst(pathPrefix.count)) }

    /// Whether a case, a probe, a store or a fidelity gate refers to this file of the clone.
    func isNamedByChecks(_ path: String) -> Bool {
        outlines.contains { $0.isJudged(by: $0.materials.path(path)) }
    }
}
