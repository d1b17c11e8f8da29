package import DrillLab
import DrillManifest
import Foundation
package import Machines

/// A file that marks a sandbox as kept for debugging after its build failed, and names its profile.
package struct FailedBuildMark: Codable, Sendable, Equatable {
    /// The folder of the profile.
    ///
    /// The profile's name would not identify it, because two projects may each have a profile with the same name.
    package let profileFolder: String

    private static let fileName = "kept.json"

    package init(of profile: Profile) { profileFolder = Snapshot.original(of: profile.folder) }

    /// Returns nil if the sandbox was not kept after a failed build.
    init?(in folder: String) {
        guard let note = saved(Self.self, at: "\(folder)/\(Self.fileName)") else { return nil }
        self = note
    }

    package func leave(in sandbox: Sandbox) throws {
        try save(self, at: "\(sandbox.folder)/\(Self.fileName)")
    }
}

extension SandboxRoll.Entry {
    /// Nil unless the sandbox is kept after a failed build.
    package var keptLab: FailedBuildMark? { FailedBuildMark(in: folder) }

    package var isBeingBuilt: Bool { record?.purpose == BuildVisit.purpose && keptLab == nil }
}
