/// A place where a secret was found that should not be there; it never contains the secret itself.
@_documentation(visibility: internal) public struct SecretFinding: Sendable, Hashable, CustomStringConvertible
{
    /// The file's path, as it was given to the scan.
    public var file: String
    /// The line, counted from 1; 0 if the finding is about the file's name or the file as a whole.
    public var line: Int
    /// Which secret it is, or what it looks like.
    public var what: String

    /// File, line and what was found there.
    public var description: String { "\(file):\(line): \(what)" }
}
