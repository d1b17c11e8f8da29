import Boundary
import Foundation

/// Removes the folder of a sandbox whose processes have ended, with what it has noted as its own elsewhere.
package enum SandboxFolder {
    /// The note is outside the shared part of the folder, so nobody inside can write it.
    private static func note(in folder: String) -> String { "\(folder)/elsewhere.json" }

    /// Notes a tree of folders that holds no files of its own, such as a cgroup; call it before that is made.
    package static func note(emptyTree path: String, in folder: String) throws {
        try save(path, at: note(in: folder))
    }

    /// Removes the noted tree first, so that the note stays if that fails.
    static func remove(_ folder: String) async throws {
        if let tree = saved(String.self, at: note(in: folder)) {
            // The last processes may still be on their way out.
            try await eventually("\(tree) is removed", within: .seconds(10)) { () -> Void? in
                guard exists(tree) else { return () }
                let said = try await HostCommand.run(
                    Disk.asOwner + ["find", tree, "-depth", "-type", "d", "-delete"], deadline: .seconds(10))
                guard said.succeeded else { throw MachineError(said.lastWords) }
                return ()
            }
        }
        // Side by side, since each machine has thousands of files. What is left is tried again with the rest.
        await withTaskGroup { group in
            for name in (try? FileManager.default.contentsOfDirectory(atPath: "\(folder)/machines")) ?? [] {
                group.addTask { try? await Disk.remove("\(folder)/machines/\(name)") }
            }
        }
        try await Disk.remove(folder)
    }
}
