import Foundation

/// Why evidence could not be written or read: what, where, and what to do next.

package struct EvidenceError: Error, Sendable, Equatable, CustomStringConvertible {
    /// The kinds of errors, for callers that treat some of them differently.
    package enum Code: String, Sendable {
        /// The operating system refused: full disk, missing permission, a file where a folder should be.
        case system
        /// A journal with a damaged or misplaced line; a last line that was cut off is allowed.
        case tornJournal
        /// There is no such run.
        case noRun
        /// A file that cannot be read, or does not contain what it should.
        case unreadable
        /// A change to a run's record after its digest has entered the chain.
        case settled
        /// There is no chain of evidence, or it has no entry yet.
        case noTrail
        /// A chain of evidence that is damaged, or was replaced while a case ran.
        case brokenChain
        /// A signing key that cannot be used, or no key at all.
        case badKey
    }

    /// The kind of error.
    package let code: Code
    /// The whole message for a person; it never contains a secret.
    package let description: String

    init(_ code: Code, _ description: String) {
        self.code = code
        self.description = description
    }

    /// The error for a chain without an entry.
    static func noEntry(in root: URL) -> EvidenceError {
        EvidenceError(.noTrail, "\(root.path)/\(ChainLog.name) has no entry yet: run a drill")
    }

    /// An error of the operating system: what was being done, to which file, and what helps.
    static func system(_ doing: String, _ path: String, errno number: Int32) -> EvidenceError {
        let advice =
            switch number {
            case ENOSPC, EDQUOT, EFBIG: "free some space there"
            case EACCES, EPERM, EROFS: "make it writable"
            case ENOTDIR, EEXIST, EISDIR: "move away the file or folder that is in the way"
            default: "fix that"
            }
        return EvidenceError(
            .system,
            "cannot \(doing) \(path): \(String(cString: strerror(number))); "
                + "\(advice), or set DRILL_EVIDENCE to another folder")
    }
}
