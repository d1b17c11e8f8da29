import JobWatching

/// A UDP port on which a server of the lab listens, and which no probe or survey question checks.
struct UDPPort: Equatable {
    let number: Int
    let machine: String
    /// The unit that has opened it; nil if the kernel has, as for WireGuard.
    let unit: FoundService?

    /// Prints the address of each UDP socket that listens, its program and its unit.
    private static let list = #"""
        ss -Hlnup | while read -r _ _ _ address _ owner; do
            [[ $owner =~ \"([^\"]*)\",pid=([0-9]+) ]] || { echo "$address"; continue; }
            unit=$(grep -oE '[^/]+\.service' "/proc/${BASH_REMATCH[2]}/cgroup" | head -n 1 || true)
            echo "$address ${BASH_REMATCH[1]// /-} $unit"
        done
        """#

    static func all(in lab: LabAccess) async throws -> [UDPPort] {
        let lines = try await lab.lines(on: lab.machines) { _ in list }
        return lab.machines.flatMap { all(in: lines[$0] ?? [], on: $0) }
    }

    static func all(in lines: [String], on machine: String) -> [UDPPort] {
        var found: [Int: UDPPort] = [:]
        for fields in lines.map({ $0.split(separator: " ").map(String.init) }) {
            guard let address = fields.first, !address.hasPrefix("127."), !address.hasPrefix("[::1]"),
                let number = address.split(separator: ":").last.flatMap({ Int($0) })
            else { continue }
            let unit = fields.count > 2 ? FoundService(unit: fields[2], on: machine) : nil
            // Docker does not count as a stock unit here, because it opens the ports of its containers.
            let isStock = unit?.isStock == true && unit?.name != "docker"
            // DHCP clients use the ports 68 and 546. Other clients get a random port from 32768 up.
            let isClient =
                [68, 546].contains(number) || (number >= 32768 && fields.count > 1 && unit?.name != "docker")
            // Skip port 53, because the survey's DNS questions already use UDP.
            guard !isStock, !isClient, number != 53 else { continue }
            found[number] = UDPPort(number: number, machine: machine, unit: unit)
        }
        return found.sorted { $0.key < $1.key }.map(\.value)
    }

    /// The note that tells the user that nothing checks this port.
    var gap: String {
        "nobody asks UDP port \(number) on \(machine)\(unit.map { " (\($0.name))" } ?? ""); "
            + "next: add a probe that asks it as a client would"
    }
}
