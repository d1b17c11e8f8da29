import DrillManifest
import Evidence

/// The seeded clone that a change is in, as the project's rules see it.
struct ChangedClone: Sendable {
    /// The folder, with its slash, under which the rules know its files.
    let place: String
    /// The profiles that seed it.
    let profiles: Set<String>
    /// Those profiles with the clone's files among their own, before and after the change.
    private let outlines: [ProfileOutline]

    /// Finds the changed repository among the clones of a project's profiles.
    ///
    /// - Throws: ``GateError`` if it is none of them.
    init(in lab: LabRepositories, among clones: [String: [String: LabRepositories.Member]]) throws {
        let changed = lab.changed
        let project = lab.project
        let names = clones.compactMapValues {
            $0.first { $1.repository.path == changed.repository.path }?.key
        }
        guard let name = names.values.min() else {
            throw GateError(
                "no profile in \(project.baseName) of \(project.repository.path) seeds \(changed.repository.path); "
                    + "name it in a `git` step of `provision`, with `schema: 2`")
        }
        let place = SeededClone.place(of: name) + "/"
        let own = try project.repository.regularFiles(at: project.base).map(\.path)
        outlines = try names.keys.flatMap { profile in
            let folder = project.repository.profile(profile, at: project.base).path(place)
            return try [changed.base, changed.head].map { commit in
                let paths = try changed.repository.regularFiles(at: commit).map { folder + $0.path }
                return ProfileOutline(profile: profile, among: own + paths) { path in
                    path.hasPrefix(folder)
                        ? try? changed.repository.text(String(path.dropFirst(folder.count)), at: commit)
                        : try? project.repository.text(path, at: project.base)
                }
            }
        }
        self.place = place
        profiles = Set(names.keys)
    }

    /// A file's path in the clone itself.
    func ownPath(of path: String) -> String { String(path.dropFirst(place.count)) }

    /// Whether a case, a probe, a store or a fidelity gate names one of its files.
    func isNamedByChecks(_ path: String) -> Bool {
        outlines.contains { $0.isJudged(by: $0.materials.path(path)) }
    }
}
