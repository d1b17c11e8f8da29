/// A spelling of one of prod's addresses in a text.
package struct ProdFinding: Sendable, Hashable {
    /// The line, counted from 1.
    package var line: Int
    /// The word that holds the address, as the text spells it.
    package var token: String
    /// The address that it means, in its plain form.
    package var address: String
}
