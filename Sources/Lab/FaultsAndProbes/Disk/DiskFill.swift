import DrillManifest
import Foundation
import Machines
import Provisioning
import StrictYAML

/// `disk.fill`: one file takes all the room that is left on the file system of a folder.
///
/// A container's file system is the host's, so there the folder first moves to a small disk of its own.
struct DiskFill: Action, Component {
    static let keys = MachineFolder.keys + ["file"]
    let arrangesLab = true

    /// The free space on a small disk before the fault, and again after the filler file is deleted.
    private static let roomMB = 128
    /// A disk with less free space counts as full; the limit is not zero because programs free a little now and then.
    private static let leastMB = 32

    private let folder: MachineFolder
    private let file: String

    init(_ keys: YAMLMapping, _ components: Components) throws {
        folder = try MachineFolder(keys, components)
        file = try keys["file"]?.string() ?? "filler"
        if let node = keys["file"], !file.staysBelowItsFolder {
            throw node.error("expected a path below `path`, such as logs/app.log, found `\(file)`")
        }
    }

    var summary: String { "\(folder.path) filled" }
    var target: String { folder.machine }
    var needs: Set<Capability> { folder.isRoot ? [.ownKernel] : [] }

    var confirmations: [ConfirmProbe] {
        [
            .own("df of \(folder)", folder: folder) { testbed in
                let free = try await number(["df", "--output=avail", "--block-size=1M"], in: testbed)
                guard free < Self.leastMB else { throw NotYet("\(folder) has \(free) MiB free") }
                return "\(folder) has \(free) MiB free"
            }
        ]
    }

    func arrange(in testbed: Testbed) async throws -> Bool {
        guard let machine = try testbed.sandbox.machine(target) as? any SharedKernelMachine else {
            return false
        }
        let used = try await number(["du", "--summarize", "--block-size=1M"], in: testbed)
        guard used + Self.roomMB <= machine.spec.memoryMB / 2 else {
            throw DrillError(
                "\(folder) contains \(used) MiB, and a container's small disk is limited to half of the machine's memory",
                next:
                    "name a smaller folder, give the machine more `memory`, or give the case `needs: own-kernel`"
            )
        }
        let disk = try await machine.addSmallDisk(sizeMB: used + Self.roomMB)
        try await testbed.output(of: folder.script("move", disk), on: target)
        // Reboot, or running programs and containers would keep using the old folder.
        try await machine.restart(deadline: .seconds(300))
        return true
    }

    func perform(in testbed: Testbed) async throws {
        if try testbed.sandbox.machine(target) is any SharedKernelMachine {
            let source = try await testbed.output(of: ["df", "--output=source", folder.path], on: target)
            guard source.hasSuffix("\nsmall-disk\n") else {
                throw DrillError(
                    "\(folder) is not on a small disk, so the host's disk would be filled",
                    next:
                        "use `disk.fill` in a case's `inject` or `prepare`, for a folder that the machine does not mount itself"
                )
            }
        }
        try await testbed.output(of: folder.script("fill", file), on: target, timeout: .seconds(60))
    }

    /// Runs `df` or `du` on the folder, and returns the number at the start of its last line.
    private func number(_ command: [String], in testbed: Testbed) async throws -> Int {
        // Ignore the exit status: `du` fails if a file is deleted while it counts.
        let output = try await testbed.run(command + [folder.path + "/"], on: target, timeout: .seconds(60))
        let word = output.stdout.split(separator: "\n").last?.split(whereSeparator: \.isWhitespace).first
        guard let number = word.flatMap({ Int($0) }) else { throw NotYet(noAnswer: output.lastLine) }
        return number
    }
}

extension String {
    /// Whether this is a relative path without `..`.
    package var staysBelowItsFolder: Bool {
        split(separator: "/", omittingEmptySubsequences: false).allSatisfy { !["", ".", ".."].contains($0) }
    }
}
