import Basics

/// The list of servers that may send a domain's mail (RFC 7208, 12).
struct SPFRecord {
    /// One mechanism, or the modifier `redirect`.
    struct Term {
        enum Kind: String { case all, include, a, mx, ptr, ip4, ip6, exists, redirect }

        let text: String
        let kind: Kind
        /// Whether a sender that matches it passes.
        var allows = true
        var domain: String?
        var block: AddressBlock?
        /// The lengths of the networks around the addresses of `a` and `mx`.
        var ipv4Length: Int?
        var ipv6Length: Int?

        var needsLookup: Bool { ![.all, .ip4, .ip6].contains(kind) }
    }

    /// The valid terms that a mail server can reach, in the order in which it tries them.
    private(set) var terms: [Term] = []
    /// Each of these makes mail servers reject the whole record.
    private(set) var problems: [RecordProblem] = []

    /// One record may be included by many others.
    private static let known = Memo<SPFRecord>()

    init(_ text: String) { self = Self.known(text) { SPFRecord(parsing: $0) } }

    private init(parsing text: String) {
        let words = text.lowercased().split(separator: " ").map(String.init)
        if words.first != "v=spf1" || text.hasPrefix(" ") {
            problems.append(RecordProblem("it does not begin with `v=spf1` and a space"))
        }
        var modifiers: [Substring: Substring] = [:]
        for word in words.dropFirst() {
            if let term = Term(mechanism: word) {
                if terms.last?.kind != .all { terms.append(term) }
            } else if let known = word.wholeMatch(of: /(redirect|exp)=(.*)/), Self.isDomain(known.2) {
                if modifiers.updateValue(known.2, forKey: known.1) != nil {
                    problems.append(RecordProblem("a modifier is there twice", word))
                }
            } else if !Self.isUnknownModifier(word) {
                problems.append(RecordProblem("a term is not valid", word))
            }
        }
        if let target = modifiers["redirect"], terms.last?.kind != .all {
            terms.append(Term(text: "redirect=\(target)", kind: .redirect, domain: String(target).asDomain))
        }
    }

    /// Whether a text was meant as an SPF record, even if it is not valid.
    static func isMeant(by text: String) -> Bool { text.prefixMatch(of: start) != nil }

    private nonisolated(unsafe) static let start = /(?i)\W*v=spf1/

    /// Whether a word is a valid but unknown modifier, which mail servers ignore.
    private static func isUnknownModifier(_ word: String) -> Bool {
        guard let modifier = word.wholeMatch(of: /(?!redirect=|exp=)[a-z][a-z0-9_.-]*=(.*)/) else {
            return false
        }
        return expanded(modifier.1) != nil
    }

    fileprivate static func isDomain(_ text: Substring) -> Bool {
        guard let name = expanded(text) else { return false }
        let labels = name.asDomain.split(separator: ".", omittingEmptySubsequences: false)
        let hasTopLabel = name.contains(/\.(?![0-9]+\.?$)[a-z0-9]([a-z0-9-]*[a-z0-9])?\.?$/)
        return labels.allSatisfy { (1...63).contains($0.count) } && (hasTopLabel || name.hasSuffix(macroMark))
    }

    /// No term contains a space, so one can stand for a macro.
    private static let macroMark = " "

    /// A text with a mark in place of each macro; nil if it has a wrong macro or a forbidden character.
    private static func expanded(_ text: Substring) -> String? {
        let rest = String(text).replacing(
            /%(\{[slodiphv](0*[1-9][0-9]*)?r?[.+,\/_=-]*\}|[%_-])/, with: macroMark)
        return rest.utf8.allSatisfy { (0x20...0x7E).contains($0) } && !rest.contains("%") ? rest : nil
    }
}

extension SPFRecord.Term {
    /// Nil if the word is no valid mechanism.
    fileprivate init?(mechanism word: String) {
        let form =
            #/
            (?<qualifier>[-+?~])? (?<name>[a-z0-9]+) (?: :(?<argument>.+?) )?
            (?: /(?<first>0|[1-9][0-9]{0,2}) )? (?: //(?<second>0|[1-9][0-9]{0,2}) )?
            /#
        guard let parts = word.wholeMatch(of: form), let kind = Kind(rawValue: String(parts.name)) else {
            return nil
        }
        self.init(text: word, kind: kind, allows: parts.qualifier ?? "+" == "+")
        let first = parts.first.flatMap { Int($0) }
        let second = parts.second.flatMap { Int($0) }
        if kind == .ip4 || kind == .ip6 {
            block = AddressBlock(String(parts.argument ?? ""), length: first, isIPv6: kind == .ip6)
        } else if let argument = parts.argument {
            guard SPFRecord.isDomain(argument) else { return nil }
            domain = String(argument).asDomain
        }
        let hasLength = first != nil || second != nil
        switch kind {
        case .ip4, .ip6: guard block != nil, second == nil else { return nil }
        case .all: guard domain == nil, !hasLength else { return nil }
        case .include, .exists: guard domain != nil, !hasLength else { return nil }
        case .ptr: guard !hasLength else { return nil }
        case .a, .mx:
            guard first ?? 0 <= 32, second ?? 0 <= 128 else { return nil }
            ipv4Length = first
            ipv6Length = second
        case .redirect: return nil
        }
    }
}
