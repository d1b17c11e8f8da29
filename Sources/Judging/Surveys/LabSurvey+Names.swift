/// The parts of an item's name. A name is the item's identity, and users write it in `mayDiffer`, so its form is fixed.
extension LabSurvey.Item {
    /// What a server, or a database of it, runs in.
    package enum Home: Equatable {
        case container(String)
        /// `NAMESPACE/NAME`, without the part of the name that changes.
        case pod(String)
    }

    /// Nil if it runs on its machine itself.
    package var home: Home? {
        guard let match = about["where"]?.wholeMatch(of: /in (pod|container) (\S+)/) else { return nil }
        return match.1 == "pod" ? .pod(String(match.2)) : .container(String(match.2))
    }

    /// The claim that a volume is of, or in whose volume a file lies, as `NAMESPACE/NAME`.
    package var enclosingClaim: String? { name.firstMatch(of: /of claim (\S+)$/).map { String($0.1) } }

    /// For a file in the volume of a claim, its path there.
    package var pathInClaim: String? {
        name.wholeMatch(of: /(.+) in volume of claim \S+/).map { String($0.1) }
    }

    /// The port of a server, unless it has the usual one.
    package var unusualPort: String? { name.firstMatch(of: /on port (\d+)/).map { String($0.1) } }
}
