public import Machines

extension CheckpointBuilder {
    /// Makes a builder for a profile that runs on QEMU and builds its own image, by `image/build.sh` in its folder.
    public init(
        profile: any LabProfile, cache: Cache, runs: RunFolders, tools: String,
        programs: [String: String] = [:], progress: BringUp
    ) {
        self.init(
            profile: profile, provider: VirtualMachines(), image: nil, cache: cache, runs: runs, tools: tools,
            programs: programs, progress: progress)
    }
}
