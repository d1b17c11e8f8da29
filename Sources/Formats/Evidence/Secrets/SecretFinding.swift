/// A place where a secret was found that should not be there; it never contains the secret itself.
package struct SecretFinding: Sendable, Hashable, CustomStringConvertible {
    /// The file's path, as it was given to the scan.
    package var file: String
    /// The line, counted from 1; 0 if the finding is about the file's name or the file as a whole.
    package var line: Int
    /// Which secret it is, or what it looks like.
    package var what: String

    /// File, line and what was found there.
    package var description: String { "\(file):\(line): \(what)" }
}
