import Boundary
import Foundation
import Machines

/// Marks a machine's disk, so that its next power cut can be proved.
extension QEMUMachine {
    private static let guestFile = "/var/tmp/power-sentinel"

    func layOutSentinel() async throws {
        let made = try await run(
            [
                "sh", "-ec",
                """
                tr '\\0' '\\\(String(Sentinel.flushedByte, radix: 8))' </dev/zero |
                  dd of=\(Self.guestFile) bs=\(Sentinel.length) count=1 iflag=fullblock conv=fsync status=none
                filefrag -b\(Sentinel.length) -v \(Self.guestFile)
                """,
            ], input: nil, deadline: .seconds(30))
        // The block number is the third column of filefrag's line: "0: 0.. 0: 34048.. 34048: 1: last,eof".
        let extents = made.stdout.split(separator: "\n").compactMap { line -> Int? in
            let columns = line.split(separator: ":")
            guard columns.count >= 4, columns[0].trimmingCharacters(in: .whitespaces) == "0" else {
                return nil
            }
            return columns[2].split(separator: ".").first.flatMap {
                Int($0.trimmingCharacters(in: .whitespaces))
            }
        }
        guard made.exit == 0, let block = extents.first else {
            throw MachineError(
                "\(name): the test mark could not be placed on its disk", lastSeen: made.stdout + made.stderr)
        }
        marks = DiskMarks(
            flushedAt: block * Sentinel.length,
            unflushedAt: (site.plan.diskMB + Self.spareMB) << 20 - Sentinel.length, overlay: overlay,
            inside: inside, namespace: site.namespace)
    }

    func readSentinel() async throws -> Sentinel.Reading {
        guard let marks, process == nil else {
            throw MachineError(
                "\(name): there is no mark to read", lastSeen: isOn ? "it is on" : "no mark was placed")
        }
        var reading = try await marks.read()
        reading.scattered = try scattered.map { try $0.kept(on: overlay) }
        return reading
    }

}
