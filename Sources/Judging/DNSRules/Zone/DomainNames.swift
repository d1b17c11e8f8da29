extension String {
    /// A domain name in lower case, without a dot at its end.
    var asDomain: String { (hasSuffix(".") ? String(dropLast()) : self).lowercased() }

    /// Whether this name is a domain, or a name below it.
    func isWithin(_ domain: String) -> Bool { self == domain || hasSuffix(".\(domain)") }

    /// This name and all domains above it, the longest first.
    var enclosingDomains: [String] {
        let labels = split(separator: ".")
        return labels.indices.map { labels[$0...].joined(separator: ".") }
    }

    /// Expands `@` or a relative name to the full name, since a state may have the full name where the code does not.
    func fullName(in domain: String?) -> String {
        guard let domain, !asDomain.isWithin(domain) else { return asDomain }
        return self == "@" ? domain : "\(asDomain).\(domain)"
    }
}

extension [ResourceChange] {
    /// The records' domain, taken from their `hostname` attribute, which providers before version 5 have.
    var statedDomain: String? {
        for record in self where !record.isSensitive(.name) {
            guard let name = record.before?[.name]?.asDomain, let full = record.before?[.hostname]?.asDomain
            else { continue }
            if name == "@" { return full }
            if full.hasPrefix("\(name).") { return String(full.dropFirst(name.count + 1)) }
        }
        return nil
    }

    /// The longest domain that most of the records' names end in; nil unless at least two names share one.
    var likelyDomain: String? {
        let names = filter { !$0.isSensitive(.name) }.compactMap { ($0.before ?? $0.after)?[.name]?.asDomain }
        // Code that writes `@` has no full names.
        guard !names.contains("@") else { return nil }
        let candidates = names.flatMap(\.enclosingDomains).filter { $0.contains(".") && !$0.contains(/[_*]/) }
        let counts = Dictionary(grouping: candidates, by: \.self).mapValues(\.count).filter { $0.value > 1 }
        return counts.max { one, other in
            (one.value, one.key.count, one.key) < (other.value, other.key.count, other.key)
        }?.key
    }
}
