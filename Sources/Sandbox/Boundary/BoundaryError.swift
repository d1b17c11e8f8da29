/// An error in setting up or using a sandbox's isolation.
package enum BoundaryError: Error, Sendable, CustomStringConvertible {
    /// The host lacks what a namespace needs; `remedy` is the command that mends it.
    case hostLacks(what: String, remedy: String)
    /// The namespace did not come up; `seen` is what its first process last said.
    case notOpened(id: String, seen: String)
    /// The namespace has ended, so nothing runs in it any more; `seen` is what its first process last said.
    case closed(id: String, seen: String)
    /// A program could not be started at all.
    case notStarted(command: String, reason: String)
    /// A command was stopped at its deadline; `partial` is what it had printed until then.
    case deadline(command: String, after: Duration, partial: CommandResult)
    /// An inventory names an address of prod, which is not allowed.
    case prodAddress(path: String, finding: ProdFinding)
    /// One of a sandbox's host names would lead to prod.
    case prodName(name: String, address: String, prod: String)
    /// There is a link where a sandbox can write; the harness does not follow it.
    case link(path: String)
    /// Something that a sandbox can write to could not be used; `code` is the system's `errno`, or 0 if there was none.
    case notShared(path: String, reason: String, code: Int32 = 0)

    /// One line: what, where, and what to do next.
    package var description: String {
        switch self {
        case .hostLacks(let what, let remedy):
            "this host cannot run a sandbox: \(what); fix it with: \(remedy)"
        case .notOpened(let id, let seen):
            "namespace \(id) did not open; last output of its first process: \(seen)"
        case .closed(let id, let seen):
            "namespace \(id) has ended; last output of its first process: \(seen); restore a new sandbox"
        case .notStarted(let command, let reason):
            "\(command) could not be started: \(reason)"
        case .deadline(let command, let after, let partial):
            "\(command) timed out after \(after.inWords); last output: \(partial.lastWords)"
        case .prodAddress(let path, let finding):
            "\(path):\(finding.line): \(finding.token) is prod's \(finding.address); "
                + "the sandbox's inventory may name sandbox addresses only; \(WallRule.addresses.explanation)"
        case .prodName(let name, let address, let prod):
            "the name \(name) would lead to \(address), which is prod's \(prod); "
                + "give it an address in the sandbox's network; \(WallRule.addresses.explanation)"
        case .link(let path):
            "\(path) has become a link, and it is not followed; restore a new sandbox, and find out "
                + "what created the link in this one; \(WallRule.links.explanation)"
        case .notShared(let path, let reason, _):
            "\(path), where a sandbox can write, cannot be used: \(reason)"
        }
    }
}
