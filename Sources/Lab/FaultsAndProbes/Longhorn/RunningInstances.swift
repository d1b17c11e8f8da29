import Machines
import Provisioning

/// The engines and replicas that have a process on their node now.
///
/// Longhorn's objects keep their last status through a power cut, and say `running` until Longhorn notices.
struct RunningInstances {
    /// The names of their objects, by node.
    var names: [String: Set<String>]

    /// Prints the command line of each process that names an instance; processes may end while it runs.
    static let listing = [
        "sh", "-c",
        #"""
        grep -slzxE -e '--(engine|replica)-instance-name' /proc/[0-9]*/cmdline | while read -r file; do
            tr '\0' ' ' <"$file"; echo
        done
        """#,
    ]

    /// The instances in what ``listing`` printed.
    ///
    /// Longhorn's client commands also name instances, even dead ones, so only `controller` and `replica` processes count.
    static func names(in listing: String) -> Set<String> {
        let kinds = [("controller", "--engine-instance-name"), ("replica", "--replica-instance-name")]
        let found = listing.split(separator: "\n").flatMap { line in
            let words = line.split(separator: " ").map(String.init)
            return kinds.compactMap { subcommand, option in
                words.contains(subcommand) ? words.drop { $0 != option }.dropFirst().first : nil
            }
        }
        return Set(found)
    }
}

extension RunningInstances {
    /// Asks the nodes' machines, all at the same time.
    init(on nodes: Set<String>, in testbed: Testbed) async throws {
        let names = try await withThrowingTaskGroup(of: (String, Set<String>).self) { group in
            for node in nodes {
                group.addTask {
                    let machine = try testbed.machine(ofNode: node)
                    return (node, Self.names(in: try await testbed.output(of: Self.listing, on: machine)))
                }
            }
            return try await group.reduce(into: [:]) { $0[$1.0] = $1.1 }
        }
        self.init(names: names)
    }
}

extension Testbed {
    /// The machine that has a Kubernetes node's name as its own or as an alias.
    func machine(ofNode node: String) throws -> String {
        let plan = sandbox.plan
        guard let machine = plan.machines.first(where: { $0.address == plan.hosts[node] }) else {
            throw NotYet(
                "node \(node) is not a machine of the profile: add that name to a machine's `aliases`")
        }
        return machine.name
    }
}
