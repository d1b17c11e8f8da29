/// Why a section could not even be begun: what, where, and what to do next; never a secret.
@_documentation(visibility: internal) public struct OperatorError: Error, Equatable, CustomStringConvertible {
    /// The whole message, for a person.
    public let description: String

    init(_ description: String) {
        self.description = description
    }
}
