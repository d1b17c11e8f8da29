import Foundation
package import Machines

/// A note that names the profile of a sandbox which is kept because its bring-up failed.
package struct KeptLab: Codable, Sendable, Equatable {
    /// The folder of its profile, since other projects have profiles of the same name.
    package let profileFolder: String

    private static let fileName = "kept.json"

    /// The note for a lab of this profile.
    package init(of profile: any Profile) { profileFolder = profile.folder }

    /// The note of the sandbox in this folder; nil if it is not kept.
    init?(in folder: String) {
        guard let note = saved(Self.self, at: "\(folder)/\(Self.fileName)") else { return nil }
        self = note
    }

    /// Leaves it where other processes look for it.
    package func leave(in sandbox: Sandbox) throws {
        try save(self, at: "\(sandbox.folder)/\(Self.fileName)")
    }
}

extension SandboxRoll.Entry {
    /// Whose lab it is, if it is kept because its bring-up has failed.
    package var keptLab: KeptLab? { KeptLab(in: folder) }

    /// Whether it is on its way to become a checkpoint.
    package var isBeingBuilt: Bool { record?.purpose == BuildVisit.purpose && keptLab == nil }
}
