package import Basics
import Foundation

/// A machine or a sandbox that could not be made, started, frozen or reached.
package struct MachineError: Error, CustomStringConvertible {
    /// What failed and where.
    package let what: String
    /// What was last seen of it.
    package let lastSeen: String?
    /// What the operator can do next.
    package let next: String?

    /// Makes an error; an empty `lastSeen` is left out of its text.
    package init(_ what: String, lastSeen: String? = nil, next: String? = nil) {
        self.what = what
        self.lastSeen = lastSeen.flatMap { $0.isEmpty ? nil : $0 }
        self.next = next
    }

    /// The `lastSeen` of errors about a wrecked machine, by which ``isLostForGood`` recognises them.
    package static let noDisk = "it has no disk any more"

    /// Whether the machine was wrecked.
    package var isLostForGood: Bool { lastSeen == Self.noDisk }

    /// The error in one line.
    package var description: String { explanation.sentence }

    package static func isOff(_ machine: String) -> MachineError {
        MachineError("\(machine) is switched off", next: "switch it on first")
    }

    /// The error of a failed system call, with the reason that `errno` gives.
    package static func system(_ what: String, _ code: Int32 = errno, next: String? = nil) -> MachineError {
        MachineError(what, lastSeen: String(cString: strerror(code)), next: next)
    }
}

extension MachineError: Explained {
    package var explanation: Explanation {
        Explanation([what, lastSeen.map { "last seen: \($0)" }].compactMap(\.self), next: next)
    }
}
