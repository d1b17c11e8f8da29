import Basics

/// The certificate that a port has served (`tls.py`).
struct ServedCertificate: Codable, Sendable, Equatable {
    /// Its alternative names, or else `CN=` and its common name.
    var names: [String]
    /// Whether the present time is within its dates.
    var isCurrent = true
    /// Whether it leads to an authority that its machine trusts.
    var isTrusted = true
    var signsItself = false

    /// Why a client that has accepted an earlier one would refuse it; nil if none would.
    func flaw(after earlier: Self) -> String? {
        guard isCurrent else { return "has expired, or is not valid yet" }
        let lost = earlier.names.filter { !covers($0) }
        guard lost.isEmpty else { return "is no longer for \(lost.inWords)" }
        if signsItself, !earlier.signsItself { return "no authority has signed" }
        return earlier.isTrusted && !earlier.signsItself && !isTrusted
            ? "its own machine no longer trusts" : nil
    }

    private func covers(_ name: String) -> Bool {
        [name, String(name.trimmingPrefix("CN=")), "*" + name.drop { $0 != "." }].contains(
            where: names.contains)
    }
}
