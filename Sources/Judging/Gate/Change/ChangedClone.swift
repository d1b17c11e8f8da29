import DrillManifest
import Evidence

/// A clone that contains the change.
///
/// A clone is a repository besides the project, such as that of an app. A profile copies it into the lab.
struct ChangedClone: Sendable {
    /// The prefix that this repository's paths get before the gate's rules are matched, such as `clones/webapp/`.
    let pathPrefix: String
    /// The profiles that copy this repository into their labs.
    let profiles: Set<String>
    /// The lists of files that each profile's drills depend on, once before the change and once after it.
    let outlines: [ProfileOutline]

    /// Finds the changed repository among the repositories that the project's profiles copy into their labs.
    ///
    /// - Throws: ``GateError`` if no profile uses the changed repository.
    static func find(in lab: LabRepositories, among clones: LabRepositories.ClonesByProfile) throws
        -> ChangedClone
    {
        let changed = lab.changed
        let project = lab.project
        let namesByProfile = names(of: changed.repository, among: clones)
        // If the profiles use different names for the clone, take the alphabetically first.
        guard let name = namesByProfile.values.min() else {
            throw GateError(
                "no profile in \(project.baseName) of \(project.repository.path) seeds \(changed.repository.path); "
                    + "name it in a `git` step of `provision`")
        }
        let pathPrefix = SeededClone.place(of: name) + "/"
        var outlines: [ProfileOutline] = []
        for profile in namesByProfile.keys {
            let before = try outline(of: profile, in: lab, cloneAt: changed.base, below: pathPrefix)
            let after = try outline(of: profile, in: lab, cloneAt: changed.head, below: pathPrefix)
            outlines += [before, after]
        }
        return ChangedClone(pathPrefix: pathPrefix, profiles: Set(namesByProfile.keys), outlines: outlines)
    }

    /// Returns the name under which each profile uses `repository`, such as `["cluster": "webapp"]`.
    private static func names(of repository: Repository, among clones: LabRepositories.ClonesByProfile)
        -> [String: String]
    {
        clones.compactMapValues { clonesByName in
            clonesByName.first { _, clone in clone.repository.path == repository.path }?.key
        }
    }

    /// The project is read at its base, and the clone at `commit` as a subfolder of the profile.
    private static func outline(
        of profile: String, in lab: LabRepositories, cloneAt commit: String, below pathPrefix: String
    ) throws -> ProfileOutline {
        let project = lab.project
        let clone = lab.changed.repository
        let projectPaths = try project.repository.regularFiles(at: project.base).map(\.path)
        let cloneFolder = project.repository.profile(profile, at: project.base).path(pathPrefix)
        let clonePaths = try clone.regularFiles(at: commit).map { cloneFolder + $0.path }
        return ProfileOutline(profile: profile, among: projectPaths + clonePaths) { path in
            if path.hasPrefix(cloneFolder) {
                let pathInClone = String(path.dropFirst(cloneFolder.count))
                return try? clone.text(pathInClone, at: commit)
            }
            return try? project.repository.text(path, at: project.base)
        }
    }

    func pathInClone(of path: String) -> String { String(path.dropFirst(pathPrefix.count)) }

    /// Whether a profile uses this file to judge its lab, for example as the script of a probe.
    func isNamedByChecks(_ path: String) -> Bool {
        outlines.contains { outline in
            let pathInProject = outline.materials.path(path)
            return outline.isJudged(by: pathInProject)
        }
    }
}
