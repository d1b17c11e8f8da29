/// A spelling of one of prod's addresses in a text.
@_documentation(visibility: internal) public struct ProdFinding: Sendable, Hashable {
    /// The line, counted from 1.
    public var line: Int
    /// The word that holds the address, as the text spells it.
    public var token: String
    /// The address that it means, in its plain form.
    public var address: String
}
