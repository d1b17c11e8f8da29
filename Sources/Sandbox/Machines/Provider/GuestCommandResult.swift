/// How a command in a guest ended.
public struct GuestCommandResult: Sendable {
    /// The exit status; 128 plus the signal's number if a signal ended it, as in a shell.
    public let exit: Int
    /// What it wrote to standard output, decoded as UTF-8.
    public let stdout: String
    /// What it wrote to standard error, decoded as UTF-8.
    public let stderr: String

    package init(exit: Int, stdout: String, stderr: String) {
        self.exit = exit
        self.stdout = stdout
        self.stderr = stderr
    }
}
