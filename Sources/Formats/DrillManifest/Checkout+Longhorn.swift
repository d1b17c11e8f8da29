import Foundation

/// A clone of this package also offers the profile of its Longhorn example.
///
/// That example is a project with a RECOVERY_MAP.md of its own. So the clone's game day and gate do not ask for its
/// drills, which need the internet and a large host.
extension Checkout {
    package static let longhornProfile = "k3s-longhorn"

    /// The project that has this profile: this one, or the example.
    ///
    /// Evidence goes to this project in both cases.
    package func project(ofProfile name: String) -> Checkout {
        guard kind == .sources, name == Self.longhornProfile, !profileNames.contains(name) else {
            return self
        }
        var example = Checkout(path: "\(path)/Examples/\(name)")
        example.enclosingClone = path
        return example.kind == .repository ? example : self
    }

    /// Finds the project that has the profile which the settings choose, and returns both.
    package static func chosen(by settings: Settings) throws -> (project: Checkout, profile: String) {
        let found = try settings.project ?? Checkout(environment: settings.variables)
        let name = settings.profile ?? found.chosenProfile(environment: settings.variables)
        return (found.project(ofProfile: name), name)
    }

    /// Whether the tests of this project's drills are nested in the suite `Longhorn`.
    package var isLonghornExample: Bool { enclosingClone != nil }
}
