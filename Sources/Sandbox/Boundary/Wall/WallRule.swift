/// One rule of a sandbox's isolation; its raw value is the name that error messages quote.
///
/// Tests/Swift/Boundary/Hostile/COUPLINGS.md has a row for each way to prod that a rule blocks.
package enum WallRule: String, Sendable, Codable, CaseIterable {
    /// The sandbox has its own network, whose only interfaces are loopback and its segment.
    case network = "no-route"
    /// Names come from a table made for the sandbox; no resolver outside is asked.
    case names = "made-names"
    /// Environment variables are set explicitly, not inherited.
    case environment = "made-environment"
    /// The sandbox has its own root file system, which shows only the host's `/usr` and the mounts that it was given.
    case root = "made-root"
    /// No descriptor above 2 is handed on.
    case descriptors = "no-descriptors"
    /// Everything that is started has its own session, without the terminal of the person who started the run.
    case terminal = "no-terminal"
    /// The sandbox cannot see or signal the host's processes, and its root user cannot see or signal the operator's.
    case processes = "own-processes"
    /// System V queues, segments and semaphores are the sandbox's own.
    case ipc = "own-ipc"
    /// Nobody inside can ask the kernel for a key that it keeps for the operator.
    case keys = "no-keys"
    /// No process inside has a capability over the outside or over the mounts, and the operator has no capability at all.
    case privileges = "no-privileges"
    /// Prod's addresses are refused by value wherever they are read.
    case addresses = "prod-addresses"
    /// The harness opens Unix sockets only.
    case unixSockets = "unix-sockets-only"
    /// The harness follows no redirect, and one to prod is an error.
    case redirects = "no-redirects"
    /// The harness speaks http and https only.
    case schemes = "http-only"
    /// The harness follows no link in what a sandbox can write to.
    case links = "no-links"

    /// The end of an error that the rule caused: which rule it was, and where to read about it.
    package var explanation: String {
        "refused by the isolation's rule \(rawValue) (docs/reference/isolation.md)"
    }
}

extension WallRule {
    /// The end of a message that quotes a program's own complaint, if the rule probably caused it.
    package var hint: String {
        "this is caused by the isolation's rule \(rawValue) (docs/reference/isolation.md)"
    }

    /// The rule that probably made a program fail, judged by its output; nil if none fits.
    ///
    /// The kernel and the C library enforce the rules, but their errors do not name them. For a step in a sandbox,
    /// `network`, `names`, `environment` and `terminal` are nearly always right; the others are guesses. If the text names a
    /// rule itself, that one is returned.
    package static func named(by said: String) -> WallRule? {
        if let match = said.firstMatch(of: /refused by the isolation's rule ([a-z-]+)/) {
            return WallRule(rawValue: String(match.1))
        }
        return kernelsWords.first { said.contains($0.words) }?.rule
    }

    private static var kernelsWords: [(words: Regex<Substring>, rule: WallRule)] {
        [
            (/Network (?:is )?unreachable|ENETUNREACH|Cannot assign requested address/, .network),
            // curl does not say why a connection failed. The sandbox's own addresses are left out, since they may be
            // down for any reason.
            (
                /Failed to connect to (?!10\.77\.|127\.)(?:[0-9.]+|[0-9a-f]*:[0-9a-f:.]*) port [0-9]+ after/,
                .network
            ),
            (/Device "\S+" does not exist|Cannot find device/, .network),
            (/AF=1 "\\0[^"]*".*Connection refused/, .network),
            (/Temporary failure in name resolution/, .network),
            (/Name or service not known|Could not resolve host|could not translate host name/, .names),
            (
                /(?:KUBECONFIG|SSH_AUTH_SOCK|[a-z]+_proxy): (?:unbound variable|parameter null or not set)/,
                .environment
            ),
            (
                /(?:ANSIBLE|ARGOCD|AWS|CLOUDFLARE|DOCKER|GIT|PG|VAULT|ZOHO)[A-Z_]*: (?:unbound variable|parameter null or not set)/,
                .environment
            ),
            (/\/dev\/tty: No such device or address/, .terminal),
            (/\b[0-9]+: Bad file descriptor/, .descriptors),
            (/\/proc\/[0-9a-z]+\/cmdline: No such file/, .processes),
            (/\([0-9]+\) - No such process/, .processes),
            (/(?:\/root|\/run|\/etc|\/dev\/shm)\/[^\s:'"]*'?: No such file or directory/, .root),
            (/AF=1 "\/[^"]*".*No such file or directory|Error connecting to agent: No such file/, .root),
            (/ipcs: id [0-9]+ not found/, .ipc),
            (/request_key: Operation not permitted/, .keys),
            (/Operation not permitted/, .privileges),
        ]
    }
}
