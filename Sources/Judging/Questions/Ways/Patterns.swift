/// Applies the regular expressions of routes, and compiles each only once.
///
/// One that cannot be read matches nothing.
final class Patterns {
    private var compiled: [String: Regex<AnyRegexOutput>?] = [:]
    private var results: [[String]: Bool] = [:]

    func find(_ pattern: String, in text: String) -> Bool {
        if let known = results[[pattern, text]] { return known }
        let isFound = regex(pattern).map { text.contains($0) } ?? false
        results[[pattern, text]] = isFound
        return isFound
    }

    /// Whether a redirect sends a client from this URL to another one.
    func applies(_ redirect: Route.Redirect, to url: String) -> Bool {
        guard let regex = regex(redirect.pattern) else { return false }
        var hasAllGroups = true
        let target = url.replacing(regex) { match in
            redirect.replacement.replacing(/\$\{?(\w+)\}?/) { reference in
                let name = String(reference.1)
                let group = Int(name).flatMap { match.output.dropFirst($0).first } ?? match.output[name]
                if group == nil { hasAllGroups = false }
                return group?.substring ?? ""
            }
        }
        return hasAllGroups && target != url
    }

    private func regex(_ pattern: String) -> Regex<AnyRegexOutput>? {
        if let known = compiled[pattern] { return known }
        let regex = try? Regex(pattern).matchingSemantics(.unicodeScalar).wordBoundaryKind(.simple)
        compiled[pattern] = .some(regex)
        return regex
    }
}
