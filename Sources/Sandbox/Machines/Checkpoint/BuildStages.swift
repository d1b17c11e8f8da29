import Boundary

/// The stages from which providers build their checkpoints.
extension CheckpointBuilder {
    /// The digest of all that goes into provisioned machines.
    package func provisionedKey(over image: [CacheEntry]) throws -> CacheKey {
        var key = try blankKey(over: image)
        key.add("settings", string: profile.provisioningSettings)
        for (name, path) in profile.provisioningInputs {
            try key.add("input \(name)", fileOrFolder: path)
        }
        return key
    }

    private func blankKey(over image: [CacheEntry]) throws -> CacheKey {
        var key = CacheKey()
        // The key covers the image as built, not its inputs, because later stages depend on these exact bytes.
        for entry in image { try key.add(entry.kind, file: entry.manifest) }
        key.add("plan", string: "\(plan.machines.map(\.name)) \(plan.hosts.sorted(by: <)) \(plan.diskMB)")
        return key
    }

    /// Boots blank machines, has the profile configure them, and saves their disks and the secret store in a folder.
    package func provision(with runtime: any Runtime, into folder: String) async throws {
        try await build(with: runtime, from: .image, into: folder) {
            try await profile.provision($0, progress: progress)
        }
    }

    /// Like ``provision(with:into:)``, but resumes from the last saved step with unchanged inputs, and saves later steps.
    ///
    /// - Parameter layout: Names the runtime's format, in which a saved step must not depend on an earlier one.
    package func provisionInSteps(with runtime: any Runtime, layout: String, into folder: String) async throws
    {

        func key(of number: Int) throws -> CacheKey {
            var key = try blankKey(over: runtime.image)
            key.add(layout, string: try profile.savedSteps().dropFirst(number).first ?? "")
            return key
        }
        func run(_ number: Int, into folder: String) async throws {
            var source = BootSource.image
            if number > 0 {
                let earlier = number - 1
                let wanted = try key(of: number - 1)
                let entry = try await cache.entry(
                    kind: "step", key: wanted, progress: progress.note, timings: progress.timings
                ) { staging in
                    try await run(earlier, into: staging)
                    try mustBeStill(wanted, key(of: earlier))
                }
                CacheEntry.noteUse(ofStages: [entry])
                progress.note("starting from the lab as it was saved after step \(number)")
                source = .provisioned(entry)
            }
            try await build(with: runtime, from: source, into: folder) {
                try await profile.provision($0, step: number, progress: progress)
            }
        }
        try await run(profile.savedSteps().count, into: folder)
    }

    private func build(
        with runtime: any Runtime, from source: BootSource, into folder: String,
        by steps: (Sandbox) async throws -> Void
    ) async throws {
        let sandbox = try await boot(runtime, from: source, freezeInto: folder)
        try await attempt(on: sandbox, isProvisioned: false) { try await steps(sandbox) }
        guard BuildVisit(in: sandbox.folder).exclude() else {
            progress.note(
                "\(sandbox.id) was entered during its build, so the checkpoint needs a separate build")
            await sandbox.close()
            return try await build(with: runtime, from: source, into: folder, by: steps)
        }
        try await sandbox.closing { try await freeze($0, with: runtime, into: folder) }
    }

    /// Shuts the machines down, and saves their disks and the secret store in a folder.
    func freeze(_ sandbox: Sandbox, with runtime: any Runtime, into folder: String) async throws {
        try await progress.step("shut the machines down") {
            try await runtime.freeze(
                Array(sandbox.machines.values), as: .disks, into: folder, at: sandbox.site)
        }
        try await freezeSafe(of: sandbox)
    }

    /// Boots provisioned machines, waits until the lab is healthy, and freezes it with its memory into a folder.
    package func freezeRunning(
        _ provisioned: CacheEntry, with runtime: any Runtime, into folder: String, healthyWithin: Duration
    ) async throws {
        let sandbox = try await boot(runtime, from: .provisioned(provisioned), freezeInto: folder)
        try await attempt(on: sandbox, isProvisioned: true) {
            try await progress.step("start the services") {
                try await profile.awaken(sandbox, progress: progress)
            }
            try await progress.step("every service healthy") {
                try await profile.verifyHealthy(sandbox, deadline: healthyWithin)
            }
        }
        try await sandbox.closing { sandbox in
            try await progress.step("freeze the lab") {
                try await sandbox.everyMachine {
                    _ = try await $0.run(["sync"], input: nil, deadline: .seconds(120))
                }
                try await runtime.freeze(
                    Array(sandbox.machines.values), as: .disksAndMemory, into: folder, at: sandbox.site)
            }
            try await freezeSafe(of: sandbox)
        }
    }

    /// Fails a build whose inputs were edited while it ran.
    ///
    /// Otherwise the cache would keep the result under the key of inputs that it was not built from.
    package func mustBeStill(_ key: CacheKey, _ now: CacheKey) throws {
        guard now.digest == key.digest else {
            throw MachineError(
                "files that the lab is built from were edited during the build",
                next: "run it again, and edit nothing until the lab is built")
        }
    }

    /// Copies the secret store and the data of the lab's services into the checkpoint, from inside the namespace.
    ///
    /// Processes in the sandbox can write to both folders and could leave a link there. Inside the namespace, such a link
    /// cannot lead to the host's files.
    private func freezeSafe(of sandbox: Sandbox) async throws {
        await sandbox.service?.stop()
        let script =
            #"cp -aT /safe /frozen/safe; [ ! -d "/sandbox/$0" ] || cp -aT "/sandbox/$0" "/frozen/$0""#
        let copied = try await sandbox.namespace.run(
            ["sh", "-ec", script, Site.kept], deadline: .seconds(600))
        guard copied.succeeded else {
            throw MachineError(
                "the secret store could not be saved in the checkpoint", lastSeen: copied.lastWords)
        }
    }
}
