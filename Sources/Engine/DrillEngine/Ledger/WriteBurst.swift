import Boundary
package import Machines

/// A period in which the ledger's clients write as fast as each store answers, so that a write is always in progress.
package struct WriteBurst {
    /// The name of a marker file in the sandbox's shared folder; the clients write at full speed while it exists.
    static let file = "write-burst"
    private let path: SharedPath

    package init(in sandbox: Sandbox) { path = SharedPath("\(sandbox.shared)/\(Self.file)") }

    package func begin() throws { try path.replace(with: [UInt8]()) }

    package func end() throws { try path.remove() }
}
