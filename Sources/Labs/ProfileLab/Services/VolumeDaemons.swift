/// The daemons that GlusterFS runs on each machine to heal and check its replica.
///
/// The replicas can be equal without them, but would not be after the next outage. When one of them ends, nothing starts
/// it again until the management daemon starts again.
enum VolumeDaemons {
    /// Each daemon's name, and what is no longer done without it.
    private static let duties = [
        "glustershd": "nothing heals the replica", "bitd": "nothing signs files",
        "scrub": "nothing looks for damaged files",
    ]

    /// Lists them on a machine, among the volume's other processes.
    static let listing = ["ps", "-C", "glusterfs", "-o", "args="]

    /// What is not running, and on which machine; nil if nothing is missing.
    ///
    /// - Parameter running: What the listing printed on each machine, as `pi1: line`.
    static func complaint(running: Set<String>, machines: [String]) -> String? {
        let missing = machines.flatMap { machine in
            duties.filter { daemon, _ in
                !running.contains { line in
                    line.hasPrefix("\(machine): ") && line.split(separator: " ").contains { $0 == daemon }
                }
            }.map { daemon, lack in "\(machine): \(lack): \(daemon) does not run" }
        }
        return missing.isEmpty ? nil : missing.sorted().joined(separator: "; ")
    }
}
