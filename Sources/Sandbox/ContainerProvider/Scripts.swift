import Boundary
import EmbeddedPython
import Foundation
package import Machines

/// The provider's scripts, which are part of this program, written to a folder so that they can be run.
package struct Scripts: Sendable {
    private static let texts = [
        "machine.py": Python.Machines.machine, "enter.py": Python.Machines.enter,
        "archive.py": Python.Machines.archive,
        "image.sh": String(decoding: PackageResources.image_sh, as: UTF8.self),
        "customize.sh": String(decoding: PackageResources.customize_sh, as: UTF8.self),
    ]

    /// The text of the scripts that decide what is in an image.
    static var recipe: String {
        String(decoding: PackageResources.image_sh + PackageResources.customize_sh, as: UTF8.self)
    }

    /// The folder with the scripts.
    package let folder: String

    /// The scripts below a folder; see ``write()``.
    package init(in parent: String) { folder = "\(parent)/scripts" }

    /// Writes the scripts to ``folder``.
    package func write() throws {
        try HostFiles.makePrivateFolder(folder)
        for (name, text) in Self.texts { try Data(text.utf8).write(to: URL(filePath: "\(folder)/\(name)")) }
    }

    /// The command that runs `machine.py`, which must be started as root over subordinate ids.
    func machine(_ arguments: String...) -> [String] { python("machine.py") + arguments }

    /// Wraps a command to run in the machine whose first process is `systemd`; start it as root over subordinate ids.
    func entering(_ systemd: Int32, cgroup: ControlGroup, _ command: [String]) -> [String] {
        // `env` finds the program, and resets the signals that Python ignores to their defaults.
        python("enter.py") + [cgroup.path, "\(systemd)", "/usr/bin/env", "--default-signal", "--"] + command
    }

    /// The command that runs `archive.py`, which must be started as root over subordinate ids.
    package func archive(_ arguments: String...) -> [String] { python("archive.py") + arguments }

    /// The command that runs a program of the host as a machine's root, with the machine's files in `./root`.
    package func withRoot(of files: MachineFiles, _ command: [String]) throws -> [String] {
        machine("with-root", String(decoding: try JSONEncoder().encode(files), as: UTF8.self)) + command
    }

    private func python(_ script: String) -> [String] { ["/usr/bin/python3", "-IS", "\(folder)/\(script)"] }
}

/// Where a machine's files are on the host, as `machine.py` reads it.
package struct MachineFiles: Encodable, Sendable {
    /// The read-only layers of its root file system, the uppermost first.
    let layers: [String]
    /// The folder with everything that the machine writes.
    let disk: String
    /// Folders outside the overlay, because container runtimes keep the upper layers of their own overlays there.
    ///
    /// For k3s this is the parent of its data folder: runbooks remove the data folder, and a mount cannot be removed.
    let plain = ["/var/lib/containerd", "/var/lib/kubelet", "/var/lib/docker", "/var/lib/rancher"]

    /// The files of a machine over the layers that cache entries hold, the lowest first.
    package init(layers: [CacheEntry], disk: String) {
        self.init(folders: layers.reversed().map { ContainerImage.layer(in: $0.path) }, disk: disk)
    }

    init(folders: [String], disk: String) {
        self.layers = folders
        self.disk = disk
    }
}
