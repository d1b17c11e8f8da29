/// The error of a probe whose condition is not met yet; `eventually` reports the last such error.
package struct NotYet: Error, CustomStringConvertible {
    /// The probe's observation.
    package let description: String
    /// Whether the probe got no answer in time, so that it saw nothing at all.
    package var isTimeout = false
    /// The exit status of the command that has failed; nil unless the code that throws the error sets it.
    package var exit: Int?

    /// Makes the error from what was seen.
    package init(_ seen: String) { description = seen }
}
