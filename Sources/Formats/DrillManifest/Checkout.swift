import Foundation

/// The project that the drills run from: where its profiles and RECOVERY_MAP.md are.
package struct Checkout: Sendable {
    /// The kinds of project.
    package enum Kind: Sendable {
        /// A clone of this package, with its profiles in `Fixtures/`.
        case sources
        /// A user's own repository, with its profiles in `drills/`.
        case repository
        /// The built-in profiles of an installed program, which runs outside any project.
        case installation
    }

    /// Its top folder.
    package let path: String
    package let kind: Kind
    /// For an example that was chosen from a clone of this package, the top folder of that clone.
    var enclosingClone: String?

    /// Finds the project: the one in DRILL_ROOT, else the one that contains `folder` or that its repository links to.
    ///
    /// - Throws: ``DrillError`` if there is none.
    package init(
        from folder: String = FileManager.default.currentDirectoryPath,
        environment: [String: String] = ProcessInfo.processInfo.environment
    ) throws {
        let named = environment["DRILL_ROOT"] ?? ""
        guard !named.isEmpty || !folder.isEmpty else {
            throw DrillError(
                "the current folder has been deleted", next: "go into your project again, with `cd`")
        }
        var place = URL(filePath: named.isEmpty ? folder : named).standardizedFileURL
        while named.isEmpty, place.path != "/" {
            let isProject = Self.kind(of: place.path) == .repository
            if let project = try ProjectLink.project(namedIn: place.path, isProject: isProject) {
                guard Self.kind(of: project) != nil else {
                    throw DrillError(
                        "\(place.path)/\(ProjectLink.file) names \(project), but there is no project there",
                        next: "clone it there")
                }
                place = URL(filePath: project)
            }
            guard Self.kind(of: place.path) == nil else { break }
            place.deleteLastPathComponent()
        }
        if Self.kind(of: place.path) != nil {
            self.init(path: place.path)
        } else if named.isEmpty, let share = Installation.share {
            self.init(path: share)
        } else {
            throw DrillError(
                "no checkout of the drills at \(named.isEmpty ? folder : named)",
                lastSeen:
                    "neither drills/NAME/\(ProfileManifest.fileName) nor a Fixtures folder exists there or in a parent folder",
                next: "\(ProjectLink.adviceWithoutProject); DRILL_ROOT can also name a project")
        }
    }

    package init(path: String) {
        self.path = path
        kind = Self.kind(of: path) ?? .sources
    }

    private static func kind(of path: String) -> Kind? {
        let files = FileManager.default
        let names = (try? files.contentsOfDirectory(atPath: "\(path)/drills")) ?? []
        if names.contains(where: {
            files.fileExists(atPath: "\(path)/drills/\($0)/\(ProfileManifest.fileName)")
        }) {
            return .repository
        }
        guard files.fileExists(atPath: "\(path)/Fixtures") else { return nil }
        return path == Installation.share ? .installation : .sources
    }

    /// Whether this program was built from this checkout; never true for an installed program.
    package var isSourceOfThisProgram: Bool { kind == .sources && Installation.share == nil }

    /// The path of RECOVERY_MAP.md.
    package var recoveryMap: String { "\(path)/RECOVERY_MAP.md" }

    /// The folder for `evidence/`: the project, the clone around an example, or an installation's XDG state folder.
    package var stateFolder: String {
        guard kind == .installation else { return Snapshot.original(of: enclosingClone ?? path) }
        let variables = Settings.current.variables
        let state = variables["XDG_STATE_HOME"] ?? "\(variables["HOME"] ?? NSHomeDirectory())/.local/state"
        return "\(state)/recovery-drills"
    }

    /// The folders whose files are compiled or run by Ansible, and so decide the result of a drill.
    package var drilledFolders: [String] {
        kind == .repository ? ["."] : ["Sources", "Drills", "Fixtures", "Ansible"]
    }

    /// The folder in which Ansible finds the guard's collection.
    package var ansibleCollections: String { "\(kind == .repository ? Installation.folder : path)/Ansible" }

    /// A path inside the checkout, relative to it.
    package func relativePath(of file: String) -> String {
        file.hasPrefix(path + "/") ? String(file.dropFirst(path.count + 1)) : file
    }
}
