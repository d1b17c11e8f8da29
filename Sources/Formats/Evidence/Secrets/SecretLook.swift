import Foundation

/// A pattern that finds text that looks like a secret, even if its value is not known.
struct SecretLook: Sendable {
    /// What it looks like, in words.
    let what: String
    private let expression: NSRegularExpression

    private init(_ what: String, _ pattern: String) {
        self.what = what
        // The patterns are constants of this file, and a test matches each, so this does not fail at run time.
        // swift-format-ignore: NeverUseForceTry
        expression = try! NSRegularExpression(pattern: pattern)
    }

    /// The UTF-16 offsets at which the pattern matches.
    func places(in text: String) -> [Int] {
        expression.matches(in: text, range: NSRange(location: 0, length: text.utf16.count)).map(
            \.range.location)
    }

    /// The text with `[redacted:what it looks like]` in place of each match.
    func removed(from text: String) -> String {
        expression.stringByReplacingMatches(
            in: text, range: NSRange(location: 0, length: text.utf16.count),
            withTemplate: "[redacted:\(what)]")
    }

    /// Matches quotes, also when they are escaped for JSON or for a report's HTML.
    ///
    /// The match is possessive, because after backtracking a quote would count as the beginning of a value.
    private static let quotes = #"(?:[\\"']|&quot;|&#39;)*+"#
    /// What separates a name from its value in shells, headers, YAML and JSON.
    private static let says = quotes + #"\s*[:=]\s*"# + quotes
    /// A value that is neither redacted nor a reference to one.
    private static let value = #"(?!\[redacted:|[$<{*]|&lt;)[^\s\\"']{4,}"#

    static let all = [
        SecretLook(
            "a private key",
            #"-----BEGIN [A-Z0-9 ]*PRIVATE KEY-----(?:(?s:.{0,8000}?)-----END [A-Z0-9 ]*PRIVATE KEY-----|[A-Za-z0-9+/=\s]*)"#
        ),
        SecretLook(
            "a Vault token",
            #"(?<![A-Za-z0-9._-])(?:hv[sbr]\.[A-Za-z0-9_-]{20,}|[sbr]\.[A-Za-z0-9]{24}(?![A-Za-z0-9]))"#),
        // 33 bytes in base64, the form in which Vault prints shares. A file's path of that length rarely has a digit, a
        // capital and a small letter.
        SecretLook(
            "an unseal share",
            #"(?<![A-Za-z0-9+/=_.-])(?=[a-z0-9+/]{0,43}[A-Z])(?=[A-Z0-9+/]{0,43}[a-z])(?=[A-Za-z+/]{0,43}[0-9])"#
                + #"[A-Za-z0-9+/]{44}(?![A-Za-z0-9+/=_.-])"#),
        SecretLook("an unseal share", #"(?i)unseal key(?: \d+)?(?: \(hex\))?"# + says + value),
        SecretLook("a database password", "PGPASSWORD" + says + value),
        SecretLook(
            "an Authorization header", "(?i)authorization" + says + #"(?:bearer|basic|token)\s+"# + value),
        SecretLook("a Vault token's header", "(?i)x-vault-token" + says + value),
        SecretLook("a password in a URL", #"://[^/\s:@"\\]+:(?!\[redacted:|[$<{*])[^/\s@"\\]+@"#),
    ]
}
