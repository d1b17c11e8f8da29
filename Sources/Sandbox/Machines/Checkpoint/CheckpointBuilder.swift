import Boundary
import Foundation

/// Turns a profile into a checkpoint, and a checkpoint into sandboxes.
///
/// The provider builds in stages: the image, the machines after the profile's plays and, if it can freeze memory, the
/// healthy lab. Each is cached under the digest of what went into it.
package struct CheckpointBuilder: Sendable {
    /// What makes the machines.
    package let provider: any Provider
    package let profile: any LabRecipe
    /// What blank machines have.
    package let image: DebianImage
    package let cache: Cache
    let runs: RunFolders
    package let progress: BringUp
    /// The folder with the operator's tools, which is `/tools` inside the sandbox.
    package let tools: String
    /// The harness's programs that run inside the sandbox: their paths there, mapped to their files on this host.
    let programs: [String: String]
    /// The folder of the project that its sandboxes belong to.
    package var project: String?

    /// Makes a builder for a profile; nothing is built until ``checkpoint()`` is called.
    package init(
        profile: any LabRecipe, provider: any Provider, image: DebianImage, cache: Cache, runs: RunFolders,
        tools: String, programs: [String: String] = [:], progress: BringUp
    ) {
        self.profile = profile
        self.provider = provider
        self.image = image
        self.cache = cache
        self.runs = runs
        self.tools = tools
        self.programs = programs
        self.progress = progress
    }

    package var plan: LabPlan { profile.plan }

    /// The checkpoint of the profile as it now is: found in the cache, or built.
    ///
    /// Building takes minutes and reports its progress. Finding the checkpoint in the cache takes a fraction of
    /// a second.
    package func checkpoint() async throws -> Checkpoint {
        if let elsewhere = BuildKeeper.elsewhere {
            do {
                return try await Cache.$onlyFinds.withValue(true) { try await provider.checkpoint(for: self) }
            } catch is Cache.Missing {
                try await elsewhere.build(self)
            }
        }
        return try await provider.checkpoint(for: self)
    }

    /// A new sandbox of blank machines, which have the profile's image and nothing else.
    ///
    /// It returns once every machine runs commands.
    package func bootBlank(purpose: String) async throws -> Sandbox {
        try await provider.bootBlank(for: self, purpose: purpose)
    }

    /// What a new lab would wait for on this host, in words; nil if there is room for it beside those that run or
    /// wait.
    package func obstacle() async throws -> String? {
        try await Admission(runs: runs).obstacle(memoryMB: provider.memoryMB(of: plan), cores: 0)
    }

    /// How many sandboxes wait for their turn on this host; a new lab would come after them all.
    package func waiting() async throws -> Int { try await Admission(runs: runs).waiting() }
}
