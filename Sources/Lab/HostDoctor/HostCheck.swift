/// One thing that a sandbox needs from this host, and whether it is there.
package struct HostCheck: Sendable, Encodable, Equatable {
    /// How a check came out.
    package enum State: String, Sendable, Encodable {
        /// It is there.
        case good
        /// It is missing, and no sandbox can run without it.
        case missing
        /// Drills run without it, but slower, or not all of them.
        case note
    }

    /// What was checked.
    package let name: String
    /// How it came out.
    package let state: State
    /// What was seen.
    package let seen: String
    /// How to fix it, mostly a command; nil if it is good, and for some notes.
    package let remedy: String?

    package static func good(_ name: String, _ seen: String) -> HostCheck {
        HostCheck(name: name, state: .good, seen: seen, remedy: nil)
    }

    package static func missing(_ name: String, _ seen: String, remedy: String = HostReport.setup)
        -> HostCheck
    {
        HostCheck(name: name, state: .missing, seen: seen, remedy: remedy)
    }

    static func note(_ name: String, _ seen: String, remedy: String? = nil) -> HostCheck {
        HostCheck(name: name, state: .note, seen: seen, remedy: remedy)
    }
}
