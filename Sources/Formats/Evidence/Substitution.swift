/// A part of prod that a sandbox replaces with a stand-in, or does without.
package struct Substitution: Codable, Sendable, Equatable {
    /// The part of prod, such as `Vault`.
    package var component: String
    /// What stands in for it, such as `OpenBao 2.7.2`; absent if nothing does.
    package var standIn: String?
    /// Why it is not the real thing.
    package var reason: String
    /// What the stand-in cannot show, one item each.
    package var cannotShow: [String]

    /// Declares a substitution; without `standIn`, the part is absent from the sandbox.
    package init(component: String, standIn: String?, reason: String, cannotShow: [String] = []) {
        self.component = component
        self.standIn = standIn
        self.reason = reason
        self.cannotShow = cannotShow
    }
}
