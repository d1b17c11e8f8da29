import Boundary
import Foundation

/// Removes the folder of a sandbox whose processes have ended, and the cgroup that the sandbox has noted in it.
package enum SandboxFolder {
    /// The file that names the noted tree; it is outside the shared folder, so the sandbox cannot write it.
    private static func note(in folder: String) -> String { "\(folder)/elsewhere.json" }

    /// Notes a tree of empty folders, such as a cgroup, for removal with the sandbox; call it before creating the tree.
    package static func note(emptyTree path: String, in folder: String) throws {
        try save(path, at: note(in: folder))
    }

    /// Removes the noted tree first, so that the note stays if that fails.
    static func remove(_ folder: String) async throws {
        if let tree = saved(String.self, at: note(in: folder)) {
            // The last processes may still be exiting.
            try await eventually("\(tree) is removed", within: .seconds(10)) { () -> Void? in
                guard exists(tree) else { return () }
                let said = try await HostCommand.run(
                    Disk.asOwner + ["find", tree, "-depth", "-type", "d", "-delete"], deadline: .seconds(10))
                guard said.succeeded else { throw MachineError(said.lastWords) }
                return ()
            }
        }
        // In parallel, since each machine has thousands of files. Whatever fails here is tried again with the whole folder.
        await withTaskGroup { group in
            for name in (try? FileManager.default.contentsOfDirectory(atPath: "\(folder)/machines")) ?? [] {
                group.addTask { try? await Disk.remove("\(folder)/machines/\(name)") }
            }
        }
        try await Disk.remove(folder)
    }
}
