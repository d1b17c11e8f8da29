/// The fault is still there after the recovery.
package struct FaultRemains: Error, CustomStringConvertible {
    package static let words = "the fault is still there"

    /// The observation that shows the fault.
    package let sign: String
    /// Advice for the user, which helps if the observation in ``sign`` is misleading.
    package let next: String?
    /// The damaged folder, if the fault affects only one folder; otherwise nil.
    package let folder: (machine: String, path: String)?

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
