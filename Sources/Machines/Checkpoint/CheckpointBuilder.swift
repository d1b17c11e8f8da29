import Boundary
import Foundation

/// Turns a profile into a checkpoint in three stages.
///
/// They are the image, the machines after the profile's plays, and the healthy lab with its memory. Each is cached
/// under the digest of what went into it.
public struct CheckpointBuilder: Sendable {
    let profile: any LabProfile
    let cache: Cache
    let runs: RunFolders
    let progress: BringUp
    /// The folder with `bao` and `vault`, which the image and the operator get unchanged.
    let tools: String
    /// The harness's programs that run inside the sandbox: their paths there, mapped to their files on this host.
    let programs: [String: String]

    /// Makes a builder for a profile; nothing is built until ``checkpoint()`` is called.
    public init(
        profile: any LabProfile, cache: Cache, runs: RunFolders, tools: String,
        programs: [String: String] = [:], progress: BringUp
    ) {
        self.profile = profile
        self.cache = cache
        self.runs = runs
        self.tools = tools
        self.programs = programs
        self.progress = progress
    }

    private var plan: LabPlan { profile.plan }

    /// The checkpoint of the profile as it now is: found in the cache, or built.
    ///
    /// Building takes minutes and reports its progress. Finding the checkpoint in the cache takes a fraction of
    /// a second.
    public func checkpoint() async throws -> Checkpoint {
        let image = try await image()
        let provider = try await provider(image: image)
        let provisioned = try await provisioned(image: image, provider: provider)
        var key = CacheKey()
        // The key covers the disks as built, not their inputs: the checkpoint's overlays depend on these exact bytes.
        try key.add("provisioned", file: "\(provisioned.path)/\(Manifest.name)")
        key.add("plan", string: "\(plan.machines) \(plan.diskMB)")
        key.add("provider", string: "\(provider.name) \(provider.fingerprint.sorted { $0.key < $1.key })")
        key.add("layout", string: "checkpoint/5")
        let digests = ["image": image.key, "plays": provisioned.key, "checkpoint": key.digest]
        let entry = try await cache.entry(kind: "checkpoint", key: key, progress: progress.note) { staging in
            let sandbox = try await boot(
                on: .provisioned(provisioned), image: image, provider: provider, freezeInto: staging)
            try await sandbox.closing { sandbox in
                try await progress.step("awaken the services") {
                    try await profile.awaken(sandbox, progress: progress)
                }
                try await progress.step("every service healthy") {
                    try await profile.verifyHealthy(sandbox, deadline: .seconds(180))
                }
                try await progress.step("freeze the lab") {
                    try await settleDisks(sandbox)
                    try await provider.freeze(Array(sandbox.machines.values), at: sandbox.site)
                }
                try await freezeSafe(of: sandbox)
                try Checkpoint.write(
                    .init(
                        strength: provider.strength, provider: provider.name, digests: digests, taken: Date()),
                    to: staging)
            }
        }
        CacheEntry.noteUse(ofStages: [image, provisioned, entry])
        return try Checkpoint(entry: entry, image: image, provisioned: provisioned, provider: provider)
    }

    /// What a new lab would wait for on this host, in words; nil if there is room for it beside those that run or
    /// wait.
    public func obstacle() async throws -> String? {
        try await Admission(runs: runs).obstacle(memoryMB: plan.memoryMB, cores: 0)
    }

    /// How many sandboxes wait for their turn on this host; a new lab would come after them all.
    public func waiting() async throws -> Int { try await Admission(runs: runs).waiting() }

    /// Whether the files that a checkpoint was built from are still the same.
    ///
    /// A drill may have waited for hours between finding its checkpoint and restoring it.
    ///
    /// - Throws: An error if one of these files cannot be read.
    public func isCurrent(_ checkpoint: Checkpoint) throws -> Bool {
        try imageKey().digest == checkpoint.image.key
            && provisionedKey(checkpoint.image).digest == checkpoint.provisioned.key
    }

    /// The QEMU provider, with the fastest accelerator under which this image's kernel really starts.
    func provider(image: CacheEntry) async throws -> any Provider {
        try await QEMUProvider(
            architecture: plan.architecture, kernel: "\(image.path)/vmlinuz",
            rememberedIn: "\(cache.root)/accelerator-\(plan.architecture.rawValue).json")
    }

    /// The machines' image: found in the cache, or built by the profile's recipe.
    func image() async throws -> CacheEntry {
        let key = try imageKey()
        return try await cache.entry(kind: "image", key: key, progress: progress.note) { staging in
            try await progress.step("build the machines' image (\(plan.architecture.rawValue))") {
                try await ImageRecipe(script: "\(recipe)/build.sh").run(
                    into: staging, architecture: plan.architecture, tools: tools, progress: progress)
            }
            try mustBeStill(key, imageKey())
        }
    }

    private var recipe: String { "\(plan.folder)/image" }

    private func imageKey() throws -> CacheKey {
        var key = CacheKey()
        try key.add("recipe", folder: recipe)
        try key.add("bao", file: "\(tools)/bao")
        key.add("architecture", string: plan.architecture.rawValue)
        return key
    }

    /// The disks of the machines after the plays: found in the cache, or made by running them.
    private func provisioned(image: CacheEntry, provider: any Provider) async throws -> CacheEntry {
        let key = try provisionedKey(image)
        return try await cache.entry(kind: "provisioned", key: key, progress: progress.note) { staging in
            let sandbox = try await boot(
                on: .image, image: image, provider: provider, freezeInto: staging)
            try await sandbox.closing { sandbox in
                try await profile.provision(sandbox, progress: progress)
                try await progress.step("shut the machines down") {
                    try await provider.freezeDisks(Array(sandbox.machines.values), at: sandbox.site)
                }
                try await freezeSafe(of: sandbox)
            }
            try mustBeStill(key, provisionedKey(image))
        }
    }

    func provisionedKey(_ image: CacheEntry) throws -> CacheKey {
        var key = CacheKey()
        try key.add("image", file: "\(image.path)/\(Manifest.name)")
        key.add("plan", string: "\(plan.machines.map(\.name)) \(plan.diskMB)")
        for (name, path) in profile.provisioningInputs {
            try key.add(name, fileOrFolder: path)
        }
        return key
    }

    /// Fails a build whose inputs were edited while it ran.
    ///
    /// Otherwise the cache would keep the result under the key of inputs that it was not built from.
    private func mustBeStill(_ key: CacheKey, _ now: CacheKey) throws {
        guard now.digest == key.digest else {
            throw MachineError(
                "files that the lab is built from were edited during the build",
                next: "run it again, and edit nothing until the lab is built")
        }
    }

    /// Copies the safe into the frozen folder, by a command inside the namespace.
    ///
    /// Processes in the sandbox can write to both folders and could leave a link there. Inside the namespace, such a
    /// link cannot lead to the host's files.
    private func freezeSafe(of sandbox: Sandbox) async throws {
        let copied = try await sandbox.namespace.run(
            ["cp", "--archive", "--no-target-directory", "/safe", "/frozen/safe"], deadline: .seconds(60))
        guard copied.succeeded else {
            throw MachineError("the safe could not be frozen", lastSeen: copied.lastWords)
        }
    }

    private func settleDisks(_ sandbox: Sandbox) async throws {
        for machine in sandbox.machines.values { _ = try await machine.run("sync") }
    }
}
