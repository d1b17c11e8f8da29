import Boundary
import EmbeddedPython
import Foundation
import Machines

/// Wrappers that come first on the operator's PATH, so that the runbook's commands do not depend on the host's versions.
enum OperatorPrograms {
    static let folder = "/wrappers"

    private static let programs =
        ["pg_dump", "pg_dumpall", "pg_restore", "pg_basebackup"].map {
            ($0, Python.Components.postgres_client)
        }
        + ["ansible", "ansible-playbook"].map { ($0, Python.Components.run_ansible) }

    /// Writes them once for a sandbox, and gives them to the operator.
    static func add(to root: inout OperatorRoot, in sandbox: Sandbox) throws {
        // The sandbox does not see this part of its own folder, so nobody inside can leave a link there.
        let source = sandbox.folder + folder
        try HostFiles.makePrivateFolder(source)
        for (name, text) in programs
        where !FileManager.default.isExecutableFile(atPath: "\(source)/\(name)") {
            try Data(text.utf8).write(
                to: URL(filePath: "\(source)/\(name)"), options: .atomic)
            chmod("\(source)/\(name)", 0o755)
        }
        root.mounts.append(Mount(source: source, target: folder))
        root.environment["PATH"] =
            "\(folder):\(CleanEnvironment.values(root.environment)["PATH", default: ""])"
    }
}
