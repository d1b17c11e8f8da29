/// The parts of the lab that stay the same while clients write to it.
///
/// These are the databases' definitions and settings and some of their rows, some of the volume's files, the settings
/// of the volume and the repositories, what starts at each machine's boot, and the free space on its disk. The ledger
/// does not cover them, but a recovery that lost any of them has not brought the lab back, nor has one that leaves its
/// tools on the database's machine.
struct Standing: Sendable {
    /// What the databases hold, and how their log is kept.
    var data: StandingData
    /// The digests of the volume's files that no client writes to, as each machine reads them.
    var files: Set<String>
    /// The settings of the volume and the repositories, and leftovers of database repairs, as `volume: cluster.quorum-type:
    /// auto`.
    var settings: Set<String>
    /// What starts at each machine's boot, as `pi1: multi-user.target.wants/openbao.service`.
    var enabled: Set<String>
    /// How many mebibytes are free on each machine's disk.
    var free: [String: Int]
}

extension Standing {
    /// Reads it from the lab; definitions that have not changed since `earlier` are not read again.
    ///
    /// - Throws: ``DrillError`` with what kept it from being read.
    init(of lab: Lab, since earlier: Standing? = nil) async throws {
        async let data = StandingData(of: lab.database, since: earlier?.data)
        async let files = lab.volume.standingFiles()
        async let volume = lab.volume.options().map { "volume: \($0)" }
        async let git = Repositories(in: lab.sandbox).settings().map { "git: \($0)" }
        async let repairs = lab.database.leftovers().map { "database: \($0)" }
        async let enabled = lab.enabledUnits()
        async let free = Disks(in: lab.sandbox).free()
        self.data = try await data
        self.files = try await files
        self.settings = try await Set(volume + git + repairs)
        self.enabled = try await enabled
        self.free = try await free
        guard !self.files.isEmpty else { throw DrillError("the volume has no file that nobody writes to") }
    }

    /// What has changed, in a line; nil if nothing has.
    ///
    /// Disks fill up over time, so free space counts as changed only if less than half of it is left.
    func change(from before: Standing) -> String? {
        let changed =
            data.changes(from: before.data)
            + before.files.subtracting(files).sorted().map { "on the volume, \($0)" }
            + settings.symmetricDifference(before.settings).sorted().map { "among the settings, \($0)" }
            + before.enabled.subtracting(enabled).sorted().map { "at boot, \($0)" }
            + before.free.sorted { $0.key < $1.key }.compactMap { machine, had in
                let has = free[machine] ?? 0
                return has * 2 < had ? "free on \(machine), \(has) MiB of \(had) MiB" : nil
            }
        return changed.isEmpty ? nil : "not as before the fault: \(changed.joined(separator: "; "))"
    }
}
