import Boundary
import Foundation
import Machines

/// The marks of a ``Sentinel`` on one overlay: where they are, how the unflushed one is written, and how both are read.
///
/// The flushed mark takes the guest's normal path: program, file system, virtual disk, disk server. The unflushed mark
/// is written directly to the disk server while the machine is held still, at an offset that no guest can reach. So
/// nothing flushes the mark, and writing it does not flush any of the guest's own writes.
struct DiskMarks {
    /// The offset of the flushed mark, in bytes of the disk as the machine sees it.
    let flushedAt: Int
    /// The offset of the unflushed mark, in bytes of the overlay's file: its last block, which qcow2 never uses.
    let unflushedAt: Int
    /// The overlay on the host.
    let overlay: SharedPath
    /// The overlay's folder inside the namespace, which also holds the disk server's socket.
    let inside: String
    let namespace: Namespace
    /// Whether the unflushed mark was written; if it never was, its absence does not prove a power cut.
    private var isWritten = false

    init(flushedAt: Int, unflushedAt: Int, overlay: SharedPath, inside: String, namespace: Namespace) {
        self.flushedAt = flushedAt
        self.unflushedAt = unflushedAt
        self.overlay = overlay
        self.inside = inside
        self.namespace = namespace
    }

    /// Writes the unflushed mark; the machine must be held still, and be killed right afterwards.
    mutating func writeUnflushed() async throws {
        let written = try await namespace.run(
            [
                "qemu-io", "-t", "none", "--image-opts",
                "driver=raw,file.driver=nbd,file.server.type=unix,file.server.path=\(inside)/disk.sock",
                "-c", "write -P \(Sentinel.unflushedByte) \(unflushedAt) \(Sentinel.length)",
                // qemu-io flushes when it exits, whatever its cache mode. So it kills itself instead.
                "-c", "sigraise 9",
            ], deadline: .seconds(20))
        guard written.text.contains("wrote \(Sentinel.length)/\(Sentinel.length)") else {
            throw MachineError(
                "the unflushed mark could not be written to \(overlay)", lastSeen: written.lastWords)
        }
        isWritten = true
    }

    /// Reads both marks from the disk of a machine that has ended.
    func read() async throws -> Sentinel.Reading {
        guard isWritten else {
            throw MachineError(
                "there is no mark to read on \(overlay)",
                lastSeen: "the machine had stopped before its power was cut")
        }
        let name = (overlay.description as NSString).lastPathComponent
        let flushed = try await namespace.run(
            [
                "qemu-io", "-r", "-f", "qcow2", "-c",
                "read -P \(Sentinel.flushedByte) \(flushedAt) \(Sentinel.length)", "\(inside)/\(name)",
            ], deadline: .seconds(20))
        let isLost = flushed.text.contains("verification failed")
        guard flushed.succeeded || isLost else {
            throw MachineError(
                "the flushed mark could not be read on \(overlay)", lastSeen: flushed.lastWords)
        }
        let file = try overlay.handle(.readOnly)
        defer { try? file.close() }
        try file.seek(toOffset: UInt64(unflushedAt))
        let unflushed = try file.read(upToCount: Sentinel.length) ?? Data()
        return Sentinel.Reading(
            keptFlushed: !isLost, lostUnflushed: !unflushed.contains(Sentinel.unflushedByte))
    }
}
