import Synchronization

/// The secrets of all labs that this process has worked with.
///
/// Output is cut and printed in many places that know nothing of a lab, and half a secret would not be recognised later.
package enum KnownSecrets {
    fileprivate static let redactor = Mutex(Redactor.none)

    /// Has ``Swift/StringProtocol/withoutSecrets`` remove these secrets too, from now on.
    package static func add(_ secrets: [String: String]) throws {
        try redactor.withLock { $0 = try $0.adding(secrets) }
    }

    static func removed(from text: String) -> String { redactor.withLock(\.self).withoutKnownSecrets(text) }
}

extension StringProtocol {
    /// The text without ``KnownSecrets``, well-known forms of keys, and the queries of addresses.
    package var withoutSecrets: String {
        KnownSecrets.redactor.withLock(\.self).redact(String(self)).withoutQueries
    }

    /// At most the first `length` characters; a text that has to be cut is cleaned first.
    package func cleanPrefix(_ length: Int) -> String {
        count > length ? String(withoutSecrets.prefix(length)) : String(self)
    }

    /// At most the last `length` characters; a text that has to be cut is cleaned first.
    package func cleanSuffix(_ length: Int) -> String {
        count > length ? String(withoutSecrets.suffix(length)) : String(self)
    }
}
