import Boundary
import Machines

extension Namespace {
    /// Serves one machine's disk: a file behind an nbdkit with a volatile write-back cache, like that of a real disk.
    ///
    /// nbdkit's cache filter keeps unflushed writes in an unlinked file of its own. Killing the server together with
    /// its machine loses exactly these writes. Power-cut drills prove that with a ``Sentinel``.
    ///
    /// `TMPDIR` puts this file next to the disk's (nbdkit-cache-filter(1)). The default is /var/tmp, which is a tmpfs
    /// in the namespace: memory that admission has not counted.
    ///
    /// - Parameters:
    ///   - folder: Where the file is and the socket will be, as the namespace sees it.
    ///   - hostSocket: The socket's path on the host.
    func serveDisk(
        _ file: String, in folder: String, hostSocket: String, log: String
    ) async throws -> NamespaceProcess {
        try SharedPath(hostSocket).remove()
        let server = try await start(
            [
                "nbdkit", "--foreground", "--unix", "\(folder)/disk.sock", "--filter=cache", "file",
                "\(folder)/\(file)", "cache=writeback", "cache-min-block-size=4K",
            ], environment: ["TMPDIR": folder], log: log)
        try await server.waitUntilServing(hostSocket)
        return server
    }
}
