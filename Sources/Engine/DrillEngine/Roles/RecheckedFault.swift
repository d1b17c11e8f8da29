/// A fault that the engine checks again after the recovery.
package protocol RecheckedFault: FaultInjector {
    /// Waits until the lab's controllers, such as Argo CD, have reacted to the fault.
    ///
    /// In production, they would also have reacted before an operator begins.
    ///
    /// - Returns: A description of any reaction that is still in progress at the timeout.
    func awaitReactions() async -> String?
    /// Waits until the fault is gone.
    ///
    /// - Parameter timeout: A longer time to wait, if a person is still repairing the lab by hand; otherwise nil.
    /// - Throws: ``FaultRemains`` if the fault is still there.
    func awaitEnd(within timeout: Duration?) async throws -> FaultEnd
    /// Stops looking for the fault in a folder, because the service that used this folder has moved to another one.
    func forget(folder path: String, on machine: String)
}

extension FaultInjector {
    /// The same fault, if it is one of a manifest; any other is checked with ``isGone()``.
    var rechecked: (any RecheckedFault)? { self as? any RecheckedFault }
}

/// The fault is still there after the recovery.
package struct FaultRemains: Error, CustomStringConvertible {
    static let words = "the fault is still there"

    /// The observation that shows the fault.
    let sign: String
    /// Advice for the user, which helps if the observation in ``sign`` is misleading.
    let next: String?
    /// The damaged folder, if the fault affects only one folder; otherwise nil.
    let folder: (machine: String, path: String)?

    package init(_ sign: String, next: String? = nil, folder: (machine: String, path: String)? = nil) {
        self.sign = sign
        self.next = next
        self.folder = folder
    }

    package var description: String {
        let advice = next.map { "; next: \($0)" } ?? ""
        return "\(Self.words): \(sign)" + advice
    }
}

/// The result of checking, after the recovery, whether the fault is gone.
///
/// None of these results fails the case. A fault that is certainly still there is thrown as ``FaultRemains``.
package enum FaultEnd: Sendable, Equatable {
    /// The fault was already gone when the lab became healthy.
    case gone
    /// The fault went away only after the lab became healthy, so the recovery time includes the wait for that.
    case goneLate
    /// It is not known whether the fault is gone, so the case is unproven; the text says why it is not known.
    case unproven(String)
    /// It is not known whether the fault is gone, but the case may still pass; the verdict gets the text as a note.
    case noted(String)
}
