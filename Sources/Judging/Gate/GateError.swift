/// An error that prevents the gate from deciding.
struct GateError: Error, Sendable, Equatable, CustomStringConvertible {
    /// The message, which says what is wrong, where, and what to do next.
    let description: String

    init(_ description: String) { self.description = description }
}
