#if canImport(Glibc)
    @preconcurrency import Glibc
#else
    @preconcurrency import Darwin
#endif

/// Prepares a program's output for narrow terminals, and detects an answer that could not be written.
package enum ProgramOutput {
    private static let narrowest = 40
    private static let answer = 1 << 20

    /// Gives help at least 40 columns, and buffers standard output unless it is a terminal.
    ///
    /// ArgumentParser 1.x traps when it has fewer than 27 columns. The buffer takes a whole answer, so that ``flush()``
    /// notices a full disk: `print` ignores write errors.
    package static func prepare() {
        var size = winsize()
        let seen = ioctl(STDOUT_FILENO, UInt(TIOCGWINSZ), &size) == 0 && size.ws_col > 0
        let told = getenv("COLUMNS").flatMap { Int(String(cString: $0)) }
        if let columns = told ?? (seen ? Int(size.ws_col) : nil), columns < narrowest {
            setenv("COLUMNS", "\(narrowest)", 1)
        }
        guard isatty(STDOUT_FILENO) == 0 else { return }
        setvbuf(stdout, UnsafeMutablePointer<CChar>.allocate(capacity: answer), _IOFBF, answer)
    }

    /// Writes out the buffered answer; returns the `errno` if that fails, otherwise nil.
    ///
    /// A closed pipe is no failure: its reader has seen enough. Only standard output is flushed. `fflush(nil)` would
    /// block while another thread waits for a line from the terminal, because that thread holds standard input's lock.
    package static func flush() -> Int32? {
        guard fflush(stdout) != 0, errno != EPIPE else { return nil }
        return errno
    }
}
