package import Foundation

/// Appends lines to a file; `journal.jsonl` and `ledger.jsonl` are both written in this way.
///
/// Each call returns 0, or the system's `errno` for why it failed.
package enum LineFile {
    /// Appends a line with its newline in one `write(2)`, so that a killed process loses nothing that was written.
    ///
    /// If only a part of the line fits, that part stays in the file and the result is `ENOSPC`.
    package static func append(_ line: Data, to descriptor: Int32) -> Int32 {
        line.withUnsafeBytes { bytes in
            var count = write(descriptor, bytes.baseAddress, bytes.count)
            while count < 0, errno == EINTR { count = write(descriptor, bytes.baseAddress, bytes.count) }
            if count < 0 { return errno }
            return count == bytes.count ? 0 : ENOSPC
        }
    }

    /// Flushes to the disk what was appended, so that it survives a power cut of the host.
    package static func bringToDisk(_ descriptor: Int32) -> Int32 {
        #if canImport(Darwin)
            let failed = fsync(descriptor) != 0
        #else
            let failed = fdatasync(descriptor) != 0
        #endif
        // EINVAL means that this is no file but, for example, a pipe, which has nothing to flush.
        return failed && errno != EINVAL ? errno : 0
    }
}
