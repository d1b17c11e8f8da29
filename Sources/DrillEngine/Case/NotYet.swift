/// What a probe saw instead of what it waits for; `eventually` reports the last one.
public struct NotYet: Error, CustomStringConvertible {
    /// What was seen.
    public let description: String
    /// Whether the probe got no answer in time, so that it saw nothing at all.
    package var isTimeout = false
    /// The status of the command that has failed, where a caller needs it.
    package var exit: Int?

    /// Makes the error from what was seen.
    public init(_ seen: String) { description = seen }
}
