import Boundary

/// The processes of one sandbox, as this host sees them.
enum SandboxProcesses {
    /// The sandbox's living processes.
    ///
    /// These are all that have a part of the sandbox's folder as a mount. Only processes in its namespace have such a
    /// mount.
    static func living(in runs: RunFolders, id: String) -> Set<ProcessIdentity> {
        guard let folder = MountedPath(of: runs.folder(of: id)) else { return [] }
        return Set(HostProcesses.all.filter { sees(folder, $0) }.compactMap(ProcessIdentity.init(of:)))
    }

    /// Whether the folder, or one below it, is the root of one of the process's mounts.
    static func sees(_ folder: MountedPath, _ pid: Int32) -> Bool {
        MountEntry.all(of: "\(pid)").contains { mount in
            mount.device == folder.device && "\(mount.root)/".hasPrefix("\(folder.path)/")
        }
    }
}
