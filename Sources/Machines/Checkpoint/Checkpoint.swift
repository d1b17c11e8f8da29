import Boundary
public import Foundation

/// A frozen, healthy, fully provisioned lab: the disks of all machines and, if the provider can freeze it, their
/// memory.
///
/// Its folder holds `NAME.qcow2`, `NAME.state` and `memory/NAME` for each machine, `safe/`, and
/// `checkpoint.json`. Nothing in it ever changes: sandboxes write to overlays of their own.
public struct Checkpoint: Sendable {
    /// What `checkpoint.json` says.
    public struct Description: Sendable, Codable {
        /// What the checkpoint can bring back.
        public var strength: CheckpointStrength
        /// The provider that made it.
        public var provider: String
        /// The digests of what went into it: image, plays, checkpoint.
        public var digests: [String: String]
        /// When it was taken.
        public var taken: Date
    }

    /// How and when it was made.
    public let description: Description
    /// The provider that made it, and the only one that can restore its memory.
    ///
    /// A provider set up on another day may have chosen another accelerator.
    let provider: any Provider
    let image: CacheEntry
    let provisioned: CacheEntry
    let entry: CacheEntry

    init(entry: CacheEntry, image: CacheEntry, provisioned: CacheEntry, provider: any Provider) throws {
        self.entry = entry
        self.provider = provider
        self.image = image
        self.provisioned = provisioned
        let data = try Data(contentsOf: URL(filePath: "\(entry.path)/checkpoint.json"))
        self.description = try JSONDecoder().decode(Description.self, from: data)
    }

    /// What runs the guests' instructions, and why.
    public var acceleration: AcceleratorChoice { provider.acceleration }

    /// The folder with its secrets, of which each sandbox gets a copy.
    public var safe: String { "\(entry.path)/safe" }

    /// Compares every byte of the checkpoint, and of the entries below it, with the digests recorded at build time.
    ///
    /// - Throws: `MachineError` naming the first file that differs.
    public func verify() async throws {
        for part in [entry, provisioned, image] { try await part.verify(deep: true) }
    }

    static func write(_ description: Description, to folder: String) throws {
        try save(description, at: "\(folder)/checkpoint.json")
    }
}
