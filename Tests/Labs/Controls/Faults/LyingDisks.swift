import Machines

@testable import DrillKit
@testable import ProfileLab

/// A power cut on disks that report a flush as done, but keep everything in their volatile cache.
///
/// A control: a drill of it must find acknowledged writes lost.
struct LyingDisks: CompoundFault {
    let fault: any Fault
    let condition = "with disks that ignore flushes"
    /// Each machine's disk shows it, since even the mark that was flushed is missing.
    let vantage = "each machine's own disk"

    /// Makes every machine's disk ignore flushes some seconds before a fault.
    init(before fault: any Fault) { self.fault = fault }

    /// Makes the disks ignore flushes, and lets the clients write for a while.
    func makeSo(in lab: Lab) async throws {
        try await lab.sandbox.everyMachine { try await $0.ignoreFlushes() }
        try await Task.sleep(for: .seconds(8))
    }

    /// Checks on the disk of each machine, which has no power, that even flushed data is gone.
    func confirm(in lab: Lab) async throws -> String {
        var seen: [String] = []
        for machine in lab.sandbox.machines.values.sorted(by: { $0.name < $1.name }) {
            let reading = try await machine.readSentinel()
            guard !reading.keptFlushed else {
                throw DrillError("the disk of \(machine.name) is an honest one", lastSeen: "\(reading)")
            }
            seen.append("\(machine.name): \(reading)")
        }
        return seen.joined(separator: "; ")
    }
}
