/// Why a section could not even be begun: what, where, and what to do next; never a secret.
package struct OperatorError: Error, Equatable, CustomStringConvertible {
    /// The whole message, for a person.
    package let description: String

    init(_ description: String) {
        self.description = description
    }
}
