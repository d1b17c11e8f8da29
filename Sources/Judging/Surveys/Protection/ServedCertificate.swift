import Basics

/// The TLS certificate that a port has sent to a client, as `tls.py` reports it.
struct ServedCertificate: Codable, Sendable, Equatable {
    /// The certificate's alternative names, such as `shop.example.org`, or else its common name, such as `CN=shop`.
    var names: [String]
    var isCurrent = true
    /// Whether the certificate's chain leads to an authority that the serving machine trusts.
    var isTrusted = true
    var signsItself = false

    /// Returns why clients would refuse this certificate in place of `earlier`; nil if they would accept it.
    ///
    /// The text completes a message: "serves a certificate that …".
    func flaw(after earlier: Self) -> String? {
        guard isCurrent else { return "has expired, or is not valid yet" }
        let lostNames = earlier.names.filter { !covers($0) }
        guard lostNames.isEmpty else { return "is no longer for \(lostNames.inWords)" }
        // If the earlier certificate was self-signed, clients do not care who signs this one.
        guard !earlier.signsItself else { return nil }
        if signsItself { return "no authority has signed" }
        if earlier.isTrusted, !isTrusted { return "its own machine no longer trusts" }
        return nil
    }

    private func covers(_ name: String) -> Bool {
        let plainName = String(name.trimmingPrefix("CN="))
        let wildcard = "*" + String(name.drop { $0 != "." })
        return names.contains(name) || names.contains(plainName) || names.contains(wildcard)
    }
}
