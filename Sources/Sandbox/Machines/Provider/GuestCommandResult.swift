/// How a command in a guest ended.
package struct GuestCommandResult: Sendable {
    /// The exit status; 128 plus the signal's number if a signal ended it, as in a shell.
    package let exit: Int
    /// What it wrote to standard output, decoded as UTF-8.
    package let stdout: String
    /// What it wrote to standard error, decoded as UTF-8.
    package let stderr: String

    package init(exit: Int, stdout: String, stderr: String) {
        self.exit = exit
        self.stdout = stdout
        self.stderr = stderr
    }
}
