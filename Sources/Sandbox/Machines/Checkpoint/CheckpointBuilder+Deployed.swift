extension CheckpointBuilder {
    /// The checkpoint of the lab after its deployment on the shared checkpoint `base`: found in the cache, or built.
    ///
    /// Returns `base` for a lab with a checkpoint of its own, and for a lab on VMs, which deploys at each restore.
    package func deployed(on base: Checkpoint) async throws -> Checkpoint {
        guard base.description.strength == .disks,
            let inputs = try profile.deployedInputs()
        else { return base }
        var key = CacheKey()
        try key.add("base", file: base.entry.manifest)
        key.add("deployed", string: inputs)
        let entry = try await cache.entry(
            kind: "checkpoint", key: key, progress: progress.note, timings: progress.timings
        ) { folder in
            progress.note("deploying the project once; later sandboxes start from the deployed lab")
            let source = BootSource.checkpoint(base, .disks)
            try await boot(base.runtime, from: source, freezeInto: folder).closing { sandbox in
                try await profile.awaken(sandbox, progress: progress)
                try await profile.verifyHealthy(sandbox, deadline: .seconds(120))
                try await profile.deployToSave(sandbox)
                try await freeze(sandbox, with: base.runtime, into: folder)
            }
            try Checkpoint.describe(
                folder, strength: .disks, provider: provider,
                digests: base.description.digests.merging(["checkpoint": key.digest]) { $1 })
        }
        return try Checkpoint(entry, over: [base.entry], runtime: base.runtime)
    }

    /// The checkpoint of the deployed lab if the cache has it; nothing is built.
    package func savedDeployment(on base: Checkpoint) async throws -> Checkpoint? {
        do {
            let found = try await Cache.$onlyFinds.withValue(true) { try await deployed(on: base) }
            return found.entry.path == base.entry.path ? nil : found
        } catch is Cache.Missing {
            return nil
        }
    }
}
