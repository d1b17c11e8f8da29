import Boundary
import DrillManifest
import Machines
import Synchronization

/// A running squid on the host's network, and the relay by which one sandbox reaches it.
///
/// A connection goes from a port on the sandbox's network, through a Unix socket in the shared folder, to squid. The relay
/// holds a lock, and squid ends when it is released. So squid cannot outlive the sandbox, which cannot outlive the runner.
final class DownloadProxy: Sendable {
    private let folder: String
    private let stopRelay: @Sendable () async -> Void
    private let outside: Task<Void, Never>
    private let ending: Ending

    /// The last output of squid's process, once it has ended.
    private final class Ending: Sendable {
        let lastWords = Mutex<String?>(nil)
    }

    /// Starts it, and waits until it takes requests.
    ///
    /// - Parameters:
    ///   - shared: The host's folder that is `/sandbox` in the namespace.
    ///   - folder: A new folder for its files, which the sandbox must not see.
    ///   - launcher: A prefix for the command outside, with which tests give it a network of their own.
    init(
        configuration: String, relay: DownloadRelay, for namespace: Namespace, shared: String, folder: String,
        launcher: [String] = []
    ) async throws {
        try HostProgram.squid.checkInstalled()
        try HostFiles.makePrivateFolder(folder)
        try HostFiles.write(configuration, to: "\(folder)/squid.conf")
        try HostFiles.write(
            String(decoding: PackageResources.proxy_sh, as: UTF8.self), to: "\(folder)/start.sh")
        self.folder = folder
        let inside = try await relay.start(in: namespace, log: "\(folder)/relay.log")
        stopRelay = { await relay.stop(inside, in: namespace) }
        let ending = Ending()
        self.ending = ending
        let command =
            launcher + Self.confinement(folder: folder, shared: shared) + [
                "bash", "/proxy/start.sh", HostProgram.squid.file,
                ProfileManifest.DownloadsEntry.hostLoopback,
            ]
        outside = Task {
            let lastWords: String
            do {
                let result = try await HostCommand.run(command, deadline: .seconds(366 * 86_400))
                // After the reason for a fatal error, squid prints statistics.
                lastWords =
                    result.errorText.firstMatch(of: /FATAL: .*/).map { String($0.0) } ?? result.lastWords
            } catch { lastWords = "\(error)" }
            ending.lastWords.withLock { $0 = lastWords }
        }
        do {
            try await eventually("the download proxy listens", within: .seconds(60)) {
                if let lastWords = ending.lastWords.withLock(\.self) { throw Hopeless(lastWords) }
                guard HostFiles.text("\(folder)/squid.log")?.contains("Accepting HTTP") == true,
                    try SharedPath("\(shared)/downloads.sock").exists()
                else { throw NotYet("squid is starting") }
            }
        } catch {
            await stop()
            throw error
        }
    }

    /// squid's lines for the requests that have ended so far; after ``stop()``, for all of them.
    var log: String { HostFiles.text("\(folder)/access.log") ?? "" }

    /// The last output of squid's process; nil while it runs.
    var lastWords: String? { ending.lastWords.withLock(\.self) }

    /// Ends it, open connections included, and waits until it is gone; this works in a cancelled task too.
    func stop() async {
        await stopRelay()
        await outside.value
    }

    /// Confines squid, which reads untrusted input: it gets only the host's network, programs and resolver files.
    private static func confinement(folder: String, shared: String) -> [String] {
        var command = [
            HostFiles.built("keyless"), "bwrap", "--unshare-user", "--uid", "1000", "--gid", "1000",
        ]
        command += ["--cap-drop", "ALL", "--unshare-ipc", "--unshare-pid", "--as-pid-1"]
        command += ["--ro-bind", "/usr", "/usr", "--dev", "/dev"]
        for name in ["bin", "lib", "lib64"] { command += ["--symlink", "usr/\(name)", "/\(name)"] }
        for file in ["/etc/hosts", "/etc/resolv.conf"] { command += ["--ro-bind-try", file, file] }
        return command + [
            "--bind", folder, "/proxy", "--bind", shared, "/sandbox", "--chdir", "/proxy", "--",
        ]
    }
}
