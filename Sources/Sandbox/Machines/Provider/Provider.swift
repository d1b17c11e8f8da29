/// How much of a running sandbox a provider can freeze and bring back.
package enum CheckpointStrength: String, Sendable, Codable {
    /// Disks alone: a restore is a cold boot, after which the profile awakens its services.
    case disks
    /// Disks and memory: a restore continues from the moment of the checkpoint.
    case disksAndMemory
}

/// Something that a real machine has, and that not every provider's machines have.
package enum Capability: String, CaseIterable, Sendable {
    /// A kernel of its own, which can mount block devices and load modules.
    case ownKernel = "own-kernel"
    /// A clock that can be set.
    case ownClock = "own-clock"
    /// A console that shows what happens while it boots.
    case console
    /// A disk that loses unflushed writes in a power cut, and that can be slowed or stalled.
    case volatileDisk = "volatile-disk"
}

/// One way to make machines, such as containers or QEMU.
///
/// Hand it to a ``CheckpointBuilder``, which calls the methods that take a builder.
package protocol Provider: Sendable {
    /// The provider's name, as manifests give it and verdicts record it.
    var name: String { get }
    /// What its machines can do beyond running programs.
    var capabilities: Set<Capability> { get }
    /// What its machines cannot represent, in sentences.
    var limits: [String] { get }

    /// The memory that one sandbox of a plan needs on the host, in mebibytes.
    func memoryMB(of plan: LabPlan) -> Int

    /// Tries whether this host has what the provider needs, beyond what every sandbox needs.
    func hostChecks() async -> [HostFinding]

    /// The checkpoint of the builder's profile: found in the cache, or built.
    func checkpoint(for builder: CheckpointBuilder) async throws -> Checkpoint

    /// A new sandbox of machines that have the builder's image and nothing else.
    func bootBlank(for builder: CheckpointBuilder, purpose: String) async throws -> Sandbox
}

/// One thing that a provider needs from the host, and what was seen of it.
package struct HostFinding: Sendable {
    /// What is needed, in a few words.
    package let name: String
    /// What was seen.
    package let seen: String
    /// The command that provides it; nil if the host has it.
    package let remedy: String?

    /// Whether the host has it.
    package var isMet: Bool { remedy == nil }

    /// Describes a finding; see the properties.
    package init(_ name: String, seen: String, remedy: String? = nil) {
        self.name = name
        self.seen = seen
        self.remedy = remedy
    }
}
