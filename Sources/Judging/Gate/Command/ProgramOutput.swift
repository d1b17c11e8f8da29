#if canImport(Glibc)
    @preconcurrency import Glibc
#else
    @preconcurrency import Darwin
#endif

/// Prepares a program's output for narrow terminals, and detects output that could not be written.
package enum ProgramOutput {
    private static let minimumColumns = 40
    private static let bufferSize = 1 << 20

    package static func prepare() {
        ensureMinimumColumns()
        bufferOutputUnlessTerminal()
    }

    /// Sets `COLUMNS` if the help text would be too narrow; ArgumentParser 1.x crashes with fewer than 27 columns.
    private static func ensureMinimumColumns() {
        var size = winsize()
        let hasWidth = ioctl(STDOUT_FILENO, UInt(TIOCGWINSZ), &size) == 0 && size.ws_col > 0
        let terminalColumns = hasWidth ? Int(size.ws_col) : nil
        let requestedColumns = getenv("COLUMNS").flatMap { Int(String(cString: $0)) }
        if let columns = requestedColumns ?? terminalColumns, columns < minimumColumns {
            setenv("COLUMNS", "\(minimumColumns)", 1)
        }
    }

    /// `print` ignores write errors, such as a full disk.
    ///
    /// With a buffer that is large enough for all output, the real write happens in ``flush()``, which reports the error.
    private static func bufferOutputUnlessTerminal() {
        let isTerminal = isatty(STDOUT_FILENO) != 0
        if isTerminal { return }
        setvbuf(stdout, UnsafeMutablePointer<CChar>.allocate(capacity: bufferSize), _IOFBF, bufferSize)
    }

    /// Writes out the buffered output; returns the `errno` if that fails, otherwise nil.
    ///
    /// A closed pipe is not an error, because the reader wants no more.
    package static func flush() -> Int32? {
        // Flush only stdout. Flushing all streams with `fflush(nil)` would block while another thread reads stdin.
        guard fflush(stdout) != 0, errno != EPIPE else { return nil }
        return errno
    }
}
