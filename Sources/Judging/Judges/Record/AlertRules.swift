/// The rules in the objects of a cluster that have groups of them, as a `PrometheusRule` has.
struct AlertRules {
    /// The fields of one rule, with those of its group.
    ///
    /// A rule is the same in another group, and at another place in its list.
    private typealias Rule = [String: String]

    private let rulesByObject: [String: Set<Rule>]

    init(in objects: IgnoredFields.Objects) {
        rulesByObject = objects.mapValues(Self.rules).filter { !$0.value.isEmpty }
    }

    private static func rules(in fields: [String: String]) -> Set<Rule> {
        var groups: [Substring: Rule] = [:]
        var rules: [[Substring]: Rule] = [:]
        for (path, value) in fields where isOfRules(path) {
            if let (_, group, rule, field) = path.wholeMatch(of: /(.*?\])\.(rules\[.*?\])\.(.*)/)?.output {
                rules[[group, rule], default: [:]][String(field)] = value
            } else if let (_, group, field) = path.wholeMatch(of: /(.*?\])\.(.*)/)?.output, field != "name" {
                groups[group, default: [:]]["group.\(field)"] = value
            }
        }
        return Set(rules.map { place, rule in rule.merging(groups[place[0]] ?? [:]) { own, _ in own } })
    }

    static func isOfRules(_ path: String) -> Bool { path.hasPrefix("spec.groups[") }

    /// The names of the alerts that no object has later.
    func alerts(goneIn later: AlertRules) -> [String] { alerts.subtracting(later.alerts).sorted() }

    private var alerts: Set<String> { Set(rulesByObject.values.joined().compactMap { $0["alert"] }) }

    /// Whether an object had rules, and each is still somewhere; an alert that is gone is a finding of its own.
    func keepsRules(of object: String, in later: AlertRules) -> Bool {
        guard let own = rulesByObject[object] else { return false }
        let gone = alerts(goneIn: later)
        return own.subtracting(later.rulesByObject.values.joined()).allSatisfy {
            $0["alert"].map(gone.contains) == true
        }
    }
}
