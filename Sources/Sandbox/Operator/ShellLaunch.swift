package import Boundary
import Subprocess

#if canImport(Darwin)
    import Darwin
#else
    import Glibc
#endif
#if canImport(System)
    import System
#else
    import SystemPackage
#endif

/// How an operator's shell is started.
package struct ShellLaunch: Sendable {
    /// The host's whole argument list that starts the shell.
    ///
    /// It is `OperatorShell.command(folder:)`, preceded by what enters the operator's namespaces, if there are any.
    package var command: [String]
    /// A folder of the host for this shell alone, through which blocks and the driver's notes pass.
    ///
    /// The shell sees it, writable, at the path given to `OperatorShell.command(folder:)`.
    package var folder: String
    /// The whole environment of the command's first process.
    package var environment: [String: String]
    private var wall = Wall.whole

    /// Describes a shell; nothing is started before `OperatorShell.with`.
    package init(
        command: [String], folder: String,
        environment: [String: String] = ["PATH": "/usr/local/bin:/usr/bin:/bin", "LANG": "C.UTF-8"]
    ) {
        self.command = command
        self.folder = folder
        self.environment = environment
    }

    /// Describes an isolated shell, in a sandbox's network and the operator's private root.
    ///
    /// - Parameters:
    ///   - folder: A folder of the host for this shell alone, which sees it at `/steps`. It is created with mode 0700
    ///     if it does not exist.
    package init(in namespace: Namespace, root: OperatorRoot, folder: String) throws(OperatorError) {
        guard mkdir(folder, 0o700) == 0 || errno == EEXIST else {
            throw OperatorError(
                "cannot make \(folder) for the operator's shell: \(String(cString: strerror(errno)))")
        }
        var root = root
        root.mounts.append(Mount(source: folder, target: "/steps", writable: true))
        let command = OperatorShell.command(folder: "/steps")
        self.init(command: namespace.operatorCommand(root, command), folder: folder)
        wall = namespace.layout.wall
    }

    /// Starts the command in a session of its own, with the terminal's far end on descriptor 9.
    ///
    /// swift-subprocess passes on no descriptor above 2, so a small shell opens the terminal. It does so before
    /// `setsid`: if a session leader opened it, it would become the controlling terminal of every step.
    func configuration(terminal: String) -> Configuration {
        let opening = #"exec 9<>"$0" && exec "# + (wall.has(.terminal) ? "setsid -- " : "") + #""$@""#
        return Configuration(
            executable: .path("/bin/sh"), arguments: Arguments(["-c", opening, terminal] + command),
            environment: CleanEnvironment.exactly(environment, wall))
    }
}
