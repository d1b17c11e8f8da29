/// A setting whose new value can be shown, such as a container's image.
struct ValueEdit: Comparable {
    /// The name of the setting.
    ///
    /// In Kubernetes, this is the path of a field.
    let name: String
    let old: String?
    let new: String

    /// Such as `shop 1.2.3 → 1.2.4` or `replicas changed from 2 to 3`.
    var phrase: String {
        guard let old else { return "\(shortName) is now \(new)" }
        if name.hasSuffix("].image") { return Self.phrase(fromImage: old, to: new) }
        if isOfArguments { return "\(shortName): \(Self.phrase(fromArguments: old, to: new))" }
        return "\(shortName) changed from \(old) to \(new)"
    }

    /// Images come first, then arguments, mounts and ports.
    static func < (left: Self, right: Self) -> Bool { (left.rank, left.name) < (right.rank, right.name) }

    /// Whether it says what a container runs, or what it is connected to.
    var isOfFirstInterest: Bool { rank < Self.otherRank }

    private static let otherRank = 4

    private var rank: Int {
        let ranks = [
            name.hasSuffix("].image"), isOfArguments, name.contains(/\.volume(Mount)?s\[/),
            name.contains(".ports["),
        ]
        return ranks.firstIndex(of: true) ?? Self.otherRank
    }

    private var isOfArguments: Bool { name.hasSuffix("].args") || name.hasSuffix("].command") }

    /// `spec.template.spec.containers[web].args` becomes `args of web`.
    private var shortName: String {
        guard isOfFirstInterest, let match = name.firstMatch(of: /ontainers\[([^\]]*)\]\.(.*)/) else {
            return name
        }
        return "\(match.2) of \(match.1)"
    }

    private static func phrase(fromImage old: String, to new: String) -> String {
        let pattern = /((?:[^@]*\/)?([^\/:@]+)):([^\/]+)/
        guard let before = old.wholeMatch(of: pattern), let after = new.wholeMatch(of: pattern),
            before.1 == after.1
        else { return "\(old) → \(new)" }
        return "\(after.2) \(before.3) → \(after.3)"
    }

    /// Leaves out the arguments that have stayed.
    private static func phrase(fromArguments old: String, to new: String) -> String {
        let before = old.split(separator: " ")
        let after = new.split(separator: " ")
        let dropped = before.filter { !after.contains($0) }.joined(separator: " ")
        let added = after.filter { !before.contains($0) }.joined(separator: " ")
        return switch (dropped.isEmpty, added.isEmpty) {
        case (false, true): "\(dropped) removed"
        case (true, false): "\(added) added"
        case (false, false): "\(dropped) → \(added)"
        case (true, true): "\(old) → \(new)"
        }
    }
}
