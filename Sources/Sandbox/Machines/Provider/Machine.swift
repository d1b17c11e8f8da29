import Boundary
import Foundation

/// One running or stopped node of a sandbox.
///
/// This is all that a fault or a service may ask of a machine, whichever provider made it. What needs a
/// ``Capability`` that its provider lacks throws a ``MachineError``.
public protocol Machine: Sendable {
    /// The machine's name and addresses.
    var spec: MachineSpec { get }

    /// Whether it is switched on, which its power light shows.
    var isOn: Bool { get async }

    /// Whether something on the host killed it, rather than a fault or somebody who switched it off.
    var wasKilled: Bool { get async }

    /// Freezes the machine, until ``resume()`` or until its power is cut.
    ///
    /// - Returns: How many unflushed blocks its disk may keep in a power cut.
    @discardableResult func pause() async throws -> Int

    /// Lets the machine run on after ``pause()``.
    func resume() async

    /// Cuts the power: the machine and the contents of its disk's cache are gone at once.
    ///
    /// If a sentinel was laid out, an unflushed mark is written just before the cut. With a seed, the disk keeps some
    /// of the unflushed writes, as real disks do. The same seed makes the same choice again.
    func cutPower(keepingSome seed: UInt64?) async throws

    /// Writes a flushed mark to the disk of a running machine, to prove later that its next power cut was a real one.
    func layOutSentinel() async throws

    /// Reads from its disk what the last power cut did to the sentinel; the machine must be off.
    ///
    /// - Throws: ``MachineError`` when it is on, or no sentinel was laid out.
    func readSentinel() async throws -> Sentinel.Reading

    /// Limits its disk to this many bytes a second, reads and writes together, until its power ends.
    func slowDisk(bytesPerSecond: Int) async throws

    /// Makes its disk stop answering until its power ends: every read and write waits.
    func hangDisk() async throws

    /// Whether the light of its disk stays on, because it is slow or stuck.
    var isDiskBusy: Bool { get async }

    /// Hangs the machine: nothing in it runs any more, its light stays on, and only cutting its power helps.
    func hang() async throws

    /// What its console has shown since it was switched on; empty on a container.
    var console: String { get async }

    /// Whether the machine is on but hangs, which a person sees from its unchanging screen.
    var isHanging: Bool { get async throws }

    /// Makes every later boot start with a clock that is behind by `lag`, and leaves it uncorrected.
    ///
    /// The machine then behaves like one without a clock battery and without network time.
    func loseTime(_ lag: Duration) async throws

    /// Switches the machine on: a cold boot from its disk as it now is, until its agent answers.
    ///
    /// - Throws: ``MachineError`` when it is on already or has no disk, ``ControlError`` when the agent does not answer
    ///   within the deadline.
    func powerOn(deadline: Duration) async throws

    /// Whether its network cable is plugged in, which the light beside it shows.
    var isPluggedIn: Bool { get async }

    /// Pulls its network cable: the machine keeps running, but cannot be reached.
    func unplug() async throws

    /// Puts its network cable back.
    func plugIn() async throws

    /// Destroys the machine for good: cuts its power and deletes its disk.
    func destroy() async throws

    /// Puts a new machine in its place, with a new disk, and boots it until its agent answers.
    ///
    /// The disk holds the profile's image and nothing else. What was on the old machine's disk, if it still had one, is
    /// gone.
    ///
    /// - Throws: ``MachineError`` when its disk cannot be made, ``ControlError`` when the agent does not answer within
    ///   the deadline.
    func replace(deadline: Duration) async throws

    /// Shuts the machine down cleanly.
    func shutDown(deadline: Duration) async throws

    /// Runs a command as root in the machine, through the provider's own channel and not over the network.
    ///
    /// - Throws: ``MachineError`` when the machine is off, ``ControlError`` when the command cannot be run or exceeds
    ///   the deadline. A non-zero exit is a result.
    func run(_ command: [String], input: String?, deadline: Duration) async throws -> GuestCommandResult
}

extension Machine {
    /// Sets the machine's clock to the host's, plus an offset for tests of old checkpoints.
    ///
    /// It runs `date`, because the guest agent's own `guest-set-time` calls hwclock, which is slow under emulation.
    package func setClock(offset: Duration) async throws {
        let time = Date().timeIntervalSince1970 + Double(offset.components.seconds)
        let set = try await run("date", "--utc", "--set", "@" + String(format: "%.3f", time))
        guard set.exit == 0 else {
            throw MachineError("\(name): its clock could not be set", lastSeen: set.stderr)
        }
    }

    /// Shuts the machine down cleanly and boots it again, each within the deadline.
    public func restart(deadline: Duration) async throws {
        try await shutDown(deadline: deadline)
        try await powerOn(deadline: deadline)
    }

    /// Switches the machine off so that its disk can be kept: cleanly, or else by cutting its power.
    ///
    /// A node with an attached network volume may take minutes to shut down, or never finish.
    package func switchOff(within deadline: Duration) async throws {
        do {
            // Sync first, so that a power cut loses nothing that the plays wrote.
            _ = try await run(["sync"], input: nil, deadline: deadline)
        } catch let error as ControlError where error.kind == .timedOut {
            // `sync` hangs on a volume whose server is gone. The shutdown still flushes the other disks.
        }
        do {
            try await shutDown(deadline: deadline)
        } catch is WaitError {
            BringUp.report("  \(name) had not shut down after \(deadline.inWords), so its power was cut")
            try await cutPower()
        }
    }

    /// Cuts the power; all writes that were not flushed are lost.
    public func cutPower() async throws { try await cutPower(keepingSome: nil) }

    /// The machine's name.
    public var name: String { spec.name }

    /// Runs a command without input under a deadline of twenty seconds.
    public func run(_ command: String...) async throws -> GuestCommandResult {
        try await run(command, input: nil, deadline: .seconds(20))
    }
}
