import Boundary

/// What went wrong between the harness and a machine's control socket.
///
/// The description says what was tried, on which machine, for how long, what was last seen and what to do next. It
/// contains neither a command's input nor an answer's contents, because both may hold secrets.
package struct ControlError: Error, CustomStringConvertible {
    /// The kinds of failure a caller can tell apart.
    package enum Kind: Sendable, Hashable {
        /// Nobody accepted the connection before the deadline.
        case unreachable
        /// The deadline passed without the answer or event.
        case timedOut
        /// The other side closed the connection, or it broke.
        case connectionLost
        /// The other side answered with an error of this class, as QMP names it (`GenericError`, …).
        case refused(class: String)
        /// The guest's agent cut a command's output off, so the answer cannot be used.
        case malformed
    }

    /// What kind of failure it is.
    package let kind: Kind
    /// The other side of the connection, such as `QMP of pi1`.
    package let peer: String
    /// What was tried: `stop` or `guest-exec systemctl is-active kubelet`.
    package let operation: String
    /// How long it was tried.
    package let elapsed: Duration
    /// What was last seen and, if it helps, what to do next.
    package let detail: String

    /// The ``operation`` of errors that occur while waiting for a machine to boot.
    package static let synchronising = "guest-sync"

    package init(kind: Kind, peer: String, operation: String, elapsed: Duration, detail: String) {
        self.kind = kind
        self.peer = peer
        self.operation = operation
        self.elapsed = elapsed
        self.detail = detail
    }

    /// Whether a started guest's agent did not answer in time.
    package var guestDidNotComeUp: Bool {
        kind == .timedOut && operation.hasPrefix(Self.synchronising)
    }

    /// One line for a person.
    package var description: String {
        let what =
            switch kind {
            case .unreachable: "could not be reached"
            case .timedOut: "gave no answer in time"
            case .connectionLost: "is gone"
            case .refused(let name): "refused (\(name))"
            case .malformed: "answered nonsense"
            }
        return "\(peer) \(what): \(operation), after \(elapsed.inWords): \(detail)"
    }
}
