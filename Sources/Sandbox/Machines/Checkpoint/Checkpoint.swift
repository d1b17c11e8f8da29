package import Foundation

/// A frozen, healthy, fully provisioned lab: the disks of all machines and, if the provider can freeze it, their
/// memory.
///
/// Its folder holds the machines in their provider's format, `safe/` and `checkpoint.json`. Nothing in it ever
/// changes: sandboxes write to files of their own.
package struct Checkpoint: Sendable {
    /// What `checkpoint.json` says.
    package struct Description: Sendable, Codable {
        /// What the checkpoint can bring back.
        package var strength: CheckpointStrength
        /// The provider that made it.
        package var provider: String
        /// The digests of what went into it: image, plays, checkpoint.
        package var digests: [String: String]
        /// When it was taken.
        package var taken: Date
    }

    /// How and when it was made.
    package let description: Description
    /// The runtime that made the checkpoint; only it can restore the memory, even if another accelerator is chosen later.
    package let runtime: any Runtime
    /// The cache entries that the checkpoint's disks are layered on, apart from the image.
    let below: [CacheEntry]
    package let entry: CacheEntry

    /// Opens a finished checkpoint, and notes that its entries are in use.
    package init(_ entry: CacheEntry, over below: [CacheEntry], runtime: any Runtime) throws {
        self.entry = entry
        self.below = below
        self.runtime = runtime
        let data = try Data(contentsOf: URL(filePath: "\(entry.path)/checkpoint.json"))
        self.description = try JSONDecoder().decode(Description.self, from: data)
        CacheEntry.noteUse(ofStages: runtime.image + stages)
    }

    var stages: [CacheEntry] { below + [entry] }

    /// What its machines can do beyond running programs.
    package var capabilities: Set<Capability> { runtime.provider.capabilities }

    /// What its machines cannot represent, in sentences.
    package var limits: [String] { runtime.limits(ofCheckpointIn: entry.path) }

    /// What runs the instructions of its virtual machines, and why; nil if its machines are containers.
    package var virtualization: AcceleratorChoice? { runtime.acceleration }

    /// What runs the guests' instructions, and why.
    ///
    /// Containers run at the host's speed, so they count as `kvm` here. Evidence should record ``virtualization``.
    package var acceleration: AcceleratorChoice {
        virtualization
            ?? AcceleratorChoice(
                accelerator: .kvm, tried: [], reason: "containers need no accelerator", subject: "")
    }

    /// The folder with its secrets, of which each sandbox gets a copy.
    package var safe: String { "\(entry.path)/safe" }

    /// Compares every byte of the checkpoint, and of the entries below it, with the digests recorded at build time.
    ///
    /// - Throws: `MachineError` naming the first file that differs.
    package func verify() async throws {
        for part in (runtime.image + stages).reversed() { try await part.verify(deep: true) }
    }

    /// Writes `checkpoint.json` into the folder of a checkpoint that is taken now.
    package static func describe(
        _ folder: String, strength: CheckpointStrength, provider: any Provider, digests: [String: String]
    ) throws {
        try save(
            Description(strength: strength, provider: provider.name, digests: digests, taken: Date()),
            at: "\(folder)/checkpoint.json")
    }
}
