import Foundation
package import Machines

/// A file that marks a sandbox as kept for debugging after its build failed, and names its profile.
package struct KeptLab: Codable, Sendable, Equatable {
    /// The folder of the profile; its name would not be enough, because other projects may use the same name.
    package let profileFolder: String

    private static let fileName = "kept.json"

    /// Creates the note for a lab of this profile.
    package init(of profile: any Profile) { profileFolder = profile.folder }

    /// Reads the note of the sandbox in this folder; returns nil if the sandbox is not kept.
    init?(in folder: String) {
        guard let note = saved(Self.self, at: "\(folder)/\(Self.fileName)") else { return nil }
        self = note
    }

    /// Writes the note into the sandbox's folder, where other processes can find it.
    package func leave(in sandbox: Sandbox) throws {
        try save(self, at: "\(sandbox.folder)/\(Self.fileName)")
    }
}

extension SandboxRoll.Entry {
    /// The note that names the sandbox's profile; nil unless the sandbox is kept after a failed build.
    package var keptLab: KeptLab? { KeptLab(in: folder) }

    /// Whether a lab is being built in this sandbox, to be saved as a checkpoint.
    package var isBeingBuilt: Bool { record?.purpose == BuildVisit.purpose && keptLab == nil }
}
