import Machines

/// The disks of a profile that builds its own image, by `image/build.sh OUT ARCHITECTURE TOOLS`.
///
/// Its plays run on the virtual machines themselves.
struct RecipeDisks: DiskSource {
    let builder: CheckpointBuilder
    let healthyWithin = Duration.seconds(180)

    private var recipe: String { "\(builder.plan.folder)/image" }

    private var tools: String { builder.plan.guestTools ?? builder.tools }

    private func imageKey() throws -> CacheKey {
        var key = CacheKey()
        try key.add("recipe", folder: recipe)
        try key.add("tools", folder: tools)
        key.add("architecture", string: builder.plan.architecture.rawValue)
        return key
    }

    func blank() async throws -> (CacheEntry, parts: [CacheEntry]) {
        let key = try imageKey()
        let script = "\(recipe)/build.sh"
        let progress = builder.progress
        let architecture = builder.plan.architecture.rawValue
        // mmdebstrap mounts the host's /dev/shm, among others, into the machine's tree. In a separate mount namespace these
        // mounts always end with the build. Otherwise removing the tree would delete the host's files in them.
        let ownMounts = ImageRecipe.asRoot.isEmpty ? ["unshare", "--mount", "--"] : ImageRecipe.asRoot
        let entry = try await builder.cache.entry(
            kind: "image", key: key, progress: progress.note, timings: progress.timings
        ) {
            staging in
            try await progress.step("build the machines' image (\(architecture))") {
                try await ImageRecipe(
                    name: script, command: ownMounts + ["bash", script, staging, architecture, tools]
                ).run(progress: progress)
            }
            for file in ["disk.raw", "vmlinuz", "initrd"] where !exists("\(staging)/\(file)") {
                throw MachineError("the image recipe \(script) left no \(file)")
            }
            try builder.mustBeStill(key, imageKey())
        }
        return (entry, [])
    }

    func provisioned(with runtime: QEMURuntime) async throws -> (CacheEntry, digests: [String: String]) {
        let key = try builder.provisionedKey(over: runtime.image)
        let entry = try await builder.cache.entry(
            kind: "provisioned", key: key, progress: builder.progress.note, timings: builder.progress.timings
        ) {
            staging in
            try await builder.provision(with: runtime, into: staging)
            try builder.mustBeStill(key, builder.provisionedKey(over: runtime.image))
        }
        return (entry, ["image": runtime.blank.key, "plays": entry.key])
    }

    func isCurrent(_ checkpoint: Checkpoint) throws -> Bool {
        let digests = checkpoint.description.digests
        return try imageKey().digest == digests["image"]
            && builder.provisionedKey(over: checkpoint.runtime.image).digest == digests["plays"]
    }
}
