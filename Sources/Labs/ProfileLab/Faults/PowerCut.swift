import Machines

/// All machines lose power while clients write, at once or one after the other.
struct PowerCut: Fault {
    let kind: String
    let vantage = "the operator's laptop knocks at port 22, and each dark machine's disk"
    private let order: [String]
    private let pause: Duration
    private let clockLag: Duration?
    private let seed: UInt64?

    /// Cuts the power.
    ///
    /// - Parameters:
    ///   - machines: The machines, in the order in which they lose it.
    ///   - pause: The time from one machine's cut to the next one's; zero cuts all at once.
    ///   - clockLag: How far behind the clocks are when the machines come back; nil if they are right. systemd may
    ///     reduce it, since it starts no earlier than its own build.
    ///   - seed: Chooses which unflushed writes the disks keep, as real disks do; nil keeps none. With a seed, the
    ///     power is cut while the database's disk has some.
    init(
        of machines: [String] = ["pi1", "pi2", "pi3"], pause: Duration = .zero, clockLag: Duration? = nil,
        keepingSome seed: UInt64? = nil
    ) {
        order = machines
        self.pause = pause
        self.clockLag = clockLag
        self.seed = seed
        let details = [
            pause == .zero ? nil : "one by one", clockLag.map { _ in "clocks stale" },
            seed.map { "unflushed writes scattered by seed \($0)" },
        ].compactMap(\.self)
        kind = (["power cut"] + details).joined(separator: ", ")
    }

    var target: String { order.joined(separator: ", ") }

    /// Writes a flushed mark to each disk, then makes the clients write as fast as they can.
    ///
    /// With a seed, the database writes instead, and the machines are frozen when its disk has unflushed writes.
    func prepare(_ lab: Lab) async throws {
        try await lab.sandbox.everyMachine(order) { machine in
            try await machine.layOutSentinel()
            if let clockLag { try await machine.loseTime(clockLag) }
        }
        if seed != nil { return try await holdStillBetweenFlushes(in: lab) }
        try WriteBurst(in: lab.sandbox).begin()
        try await Task.sleep(for: .seconds(3))
    }

    /// Cuts the power while each disk's cache holds an unflushed mark.
    func inject(into lab: Lab) async throws {
        defer { try? WriteBurst(in: lab.sandbox).end() }
        guard pause > .zero else {
            return try await lab.sandbox.everyMachine(order) { try await $0.cutPower(keepingSome: seed) }
        }
        for (position, name) in order.enumerated() {
            if position > 0 { try await Task.sleep(for: pause) }
            try await lab.sandbox.machine(name).cutPower(keepingSome: seed)
        }
    }

    /// Makes the database change every page of a small table and write them all to disk, over and over.
    ///
    /// A page is twice as long as a block of the disk, so a power cut can leave half of it.
    private static let burst = """
        as_postgres() { runuser -u postgres -- "$@"; }
        as_postgres psql -Xq -c "CREATE TABLE IF NOT EXISTS burst AS SELECT n, repeat('x', 900) FROM generate_series(1, 500) AS n"
        systemd-run --quiet --collect --unit=write-burst --uid=postgres \
          sh -c 'yes "UPDATE burst SET n = n + 1; CHECKPOINT;" | psql -Xq postgres'
        """

    /// Makes the database write, and freezes the machines once its disk holds enough unflushed blocks.
    ///
    /// The lab flushes its writes at once: on a fast host, a hundred attempts found nothing unflushed. The disk is
    /// therefore slowed, and needs a second for what the database writes between two flushes. After forty attempts the
    /// power is cut at any moment, and ``confirm(in:)`` fails if its disk then kept all or nothing.
    private func holdStillBetweenFlushes(in lab: Lab) async throws {
        let database = try lab.sandbox.machine(Database.machine)
        try await database.mustRun(
            ["sh", "-ec", Self.burst], deadline: .seconds(60), failing: "its database writes nothing")
        try await database.slowDisk(bytesPerSecond: 512 << 10)
        for _ in 0..<40 {
            // Lets the machines run for a moment; how long does not matter.
            try await Task.sleep(for: .milliseconds(500))
            let unflushed = try await lab.sandbox.askEveryMachine { try await $0.holdStill() }
            if unflushed[database.name, default: 0] >= 32 { return }
            try await lab.sandbox.everyMachine { await $0.goOn() }
        }
    }

    /// Confirms from the laptop that no machine answers, and on each disk that only the flushed mark is left.
    ///
    /// A cut that lost nothing would prove nothing. With a seed, a part of the database's unflushed writes must be left.
    func confirm(in lab: Lab) async throws -> String {
        try await lab.noMachineAnswers(order)
        var seen: [String] = []
        var scattered = (kept: 0, of: 0)
        for name in order {
            let reading = try await lab.sandbox.machine(name).readSentinel()
            seen.append("\(name): \(reading)")
            guard reading.isOfAPowerCut else {
                throw DrillError(
                    "the power cut did not affect the disk as expected", lastSeen: "\(name): \(reading)")
            }
            // Only the database's disk must keep a part of its unflushed writes; other disks may do so by chance.
            if name == Database.machine, let some = reading.scattered { scattered = some }
        }
        guard seed == nil || (1..<max(scattered.of, 1)).contains(scattered.kept) else {
            throw DrillError(
                "the database's disk kept all unflushed writes or none, but this case needs a part of them",
                lastSeen: seen.joined(separator: "; "))
        }
        return "no machine answers; " + seen.joined(separator: "; ")
    }
}
