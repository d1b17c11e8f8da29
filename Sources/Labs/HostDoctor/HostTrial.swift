package import Boundary

/// Tries a command that may leave a child process behind.
///
/// `unshare --map-auto` of util-linux 2.38 forks a helper first. If the kernel then refuses the namespace, that helper
/// waits forever.
package enum HostTrial {
    /// `HostCommand` gives the shell a process group of its own, so `kill 0` reaches only the trial.
    private static let script = """
        { sleep "$0"; kill -KILL 0; } >/dev/null 2>&1 &
        "$@"
        status=$?
        trap '' TERM
        kill 0
        exit $status
        """

    /// Runs the command, and ends its children with it.
    ///
    /// The deadline also applies if this process is killed meanwhile.
    package static func run(_ command: [String], seconds: Int) async throws -> CommandResult {
        try await HostCommand.run(
            ["bash", "-c", script, "\(seconds)"] + command, deadline: .seconds(seconds + 5))
    }
}
