import Foundation

/// A pattern that finds text that looks like a secret, even if its value is not known.
///
/// The patterns are ICU's, since Swift's own are far slower. Write a run that may be long as `[…]++` or `[…]*+`.
package struct SecretLook: Sendable {
    /// What it looks like, in words.
    package let what: String
    private let expression: NSRegularExpression

    /// - Parameter pattern: The secret is its first group that has matched, or else the whole match.
    init(_ what: String, _ pattern: String) {
        self.what = what
        // The patterns are constants, and a test matches each, so this does not fail at run time.
        // swift-format-ignore: NeverUseForceTry
        expression = try! NSRegularExpression(pattern: Self.withFlatRuns(pattern))
    }

    /// Spells each `[…]++` as `(?>[…]+)`, which means the same.
    ///
    /// Only for that spelling, ICU needs no stack for each character. With a full stack it would silently find nothing.
    private static func withFlatRuns(_ pattern: String) -> String {
        pattern.replacing(#/\\.|(\[(?:\\.|[^\]\\])+\])(?:([*+])\+)?/#) { match in
            guard let set = match.1, let times = match.2 else { return String(match.0) }
            return "(?>\(set)\(times))"
        }
    }

    /// What takes the place of such a secret.
    var mark: String { "[redacted:\(what)]" }

    /// The places of the secrets, in UTF-16 offsets.
    package func places(in text: String) -> [Range<Int>] {
        expression.matches(in: text, range: NSRange(location: 0, length: text.utf16.count)).compactMap {
            match in
            (1..<match.numberOfRanges).lazy.compactMap { Range(match.range(at: $0)) }.first
                ?? Range(match.range)
        }
    }

    /// The text with `mark` in place of each secret.
    func removed(from text: String, leaving mark: String) -> String {
        let places = places(in: text)
        guard !places.isEmpty else { return text }
        let units = Array(text.utf16)
        let gaps = zip([0] + places.map(\.upperBound), places.map(\.lowerBound) + [units.count])
        return gaps.map { String(decoding: units[$0..<$1], as: UTF16.self) }.joined(separator: mark)
    }

    /// Whether a text may have any of ``all``; for a short text, one search is much cheaper than one for each.
    static func mayBeIn(_ text: String) -> Bool {
        text.utf8.count > 500 || !anyOfAll.places(in: text).isEmpty
    }

    private static let anyOfAll = SecretLook(
        "any", all.map { "(?:\($0.expression.pattern))" }.joined(separator: "|"))
}

extension SecretLook {
    /// The query of a URL, or of a path if it has a parameter; the punctuation of a sentence after it stays.
    static let query = SecretLook(
        "a query",
        #"(?:https?://[^\s?"'`]*+|/[\w./%~-]*+(?=\?[\w%.-]++=))\?([^\s"'`\x02\x03]*[^\s"'`\x02\x03.,:;)])"#)

    /// Matches quotes, also when they are escaped for JSON or for a report's HTML.
    ///
    /// The match is possessive, because after backtracking a quote would count as the beginning of a value.
    private static let quotes = #"(?:[\\"']|&quot;|&#39;){0,20}+"#
    /// What separates a name from its value in headers, YAML and JSON.
    private static let says = quotes + #"[\s]*+[:=][\s]*+"# + quotes
    /// A value that is neither redacted nor a reference to one.
    private static let value = #"(?!\[redacted:|[$<{*]|&lt;)[^\s\\"']{4}[^\s\\"']*+"#
    private static let keyLine = #"[A-Z0-9 ]{0,20}PRIVATE KEY(?: BLOCK)?-----"#

    /// The forms that are secrets wherever they stand; evidence does not rely on them, since it keeps no output.
    package static let all = [
        SecretLook(
            "a private key",
            "-----BEGIN \(keyLine)(?:(?s:.{0,8000}?)-----END \(keyLine)|[A-Za-z0-9+/=\\s]*+)"),
        SecretLook("an age key", "AGE-SECRET-KEY-1[0-9A-Z]{20}[0-9A-Z]*+"),
        SecretLook(
            "a Vault token",
            #"hv[sbr]\.[A-Za-z0-9_-]{20}[A-Za-z0-9_-]*+|[sbr]\.(?<![A-Za-z0-9._-]..)[A-Za-z0-9]{24}(?![A-Za-z0-9])"#
        ),
        // 33 bytes in base64, the form in which Vault prints shares. A file's path of that length rarely has a digit, a
        // capital and a small letter.
        SecretLook(
            "an unseal share",
            #"(?<![A-Za-z0-9+/=_.-])(?=[A-Za-z0-9+/]{44}(?![A-Za-z0-9+/=_.-]))"#
                + #"(?=[a-z0-9+/]*+[A-Z])(?=[A-Z0-9+/]*+[a-z])(?=[A-Za-z+/]*+[0-9])[A-Za-z0-9+/]{44}"#),
        SecretLook("an unseal share", #"(?i)(?:unseal|recovery) key(?: \d+)?(?: \(hex\))?"# + says + value),
        SecretLook("a k3s token", "K10[0-9a-f]{64}::[A-Za-z0-9:._-]++"),
        SecretLook("an AWS key", "A[KS]IA(?<![A-Z0-9]....)[A-Z0-9]{16}(?![A-Za-z0-9+/])"),
        // GitHub, GitLab, Grafana, Slack, Stripe, Tailscale, Docker Hub, DigitalOcean and npm.
        SecretLook(
            "an access token",
            "(?:gh[pousr]_|npm_)[A-Za-z0-9]{30}[A-Za-z0-9]*+|"
                + "(?:github_pat_|gl(?:pat|ptt|cbt|rt|dt)-|glsa_|xox[abprs]-|[sr]k_live_|tskey-|dckr_pat_|dop_v1_)"
                + "[A-Za-z0-9_-]{20}[A-Za-z0-9_-]*+"),
        SecretLook(
            "a JSON web token", #"eyJ[A-Za-z0-9_-]{10,400}+\.eyJ[A-Za-z0-9_-]++\.[A-Za-z0-9_-]*+"#),
        SecretLook(
            "an Authorization header", "(?i)authorization" + says + #"(?:bearer|basic|token)[\s]++"# + value),
        SecretLook("a Vault token's header", "(?i)x-vault-token" + says + value),
        SecretLook("a password in a URL", #"://[^/\s:@"\\]*+:(?!\[redacted:|[$<{*])([^/\s@"\\]++)@"#),
    ]
}
