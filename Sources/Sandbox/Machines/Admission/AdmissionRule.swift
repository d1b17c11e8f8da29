/// What one sandbox asks of the host.
struct Demand: Sendable, Codable {
    /// The most memory that the sandbox takes, in mebibytes.
    var memoryMB: Int
    /// The processor cores that the sandbox keeps busy, on average.
    var cores: Double
}

/// Decides whether one more sandbox fits.
struct AdmissionRule: Sendable {
    /// How many sandboxes the operator allows, whatever the host has; nil leaves it to the host.
    var most: Int?

    /// Why the demand can never fit on this host, not even alone; nil if it can.
    func impossibility(of demand: Demand, on host: HostCapacity) -> String? {
        guard most == nil, demand.memoryMB > host.sandboxesMB else { return nil }
        return "it needs \(demand.memoryMB) MB, and this host has \(host.sandboxesMB) MB for sandboxes"
    }

    /// Why the demand does not fit beside what runs; nil if it does.
    ///
    /// Memory is checked twice. The sum of all demands must fit, since a sandbox that has just started has not touched
    /// its memory yet. The demand must also fit into what is available now, since other programs use the host too. Too
    /// few cores never keep a sandbox from running alone.
    func obstacle(to demand: Demand, beside running: [Demand], on host: HostCapacity) -> String? {
        if let most {
            // A demand without memory adds no machines, as when a running sandbox is borrowed.
            let isFull = demand.memoryMB > 0 && running.count { $0.memoryMB > 0 } >= most
            return isFull ? "DRILL_SANDBOXES allows \(most) at once" : nil
        }
        let promised = running.reduce(demand.memoryMB) { $0 + $1.memoryMB }
        if promised > host.sandboxesMB {
            return
                "the running sandboxes and this one need \(promised) MB; this host has \(host.sandboxesMB) MB for sandboxes"
        }
        if demand.memoryMB > host.availableMB - LabPlan.hostReserveMB {
            return
                "it needs \(demand.memoryMB) MB in addition to the host's own \(LabPlan.hostReserveMB) "
                + "MB, and only \(host.availableMB) MB are available"
        }
        let busy = running.reduce(demand.cores) { $0 + $1.cores }
        if busy > Double(host.cores), !running.isEmpty {
            return "\(Int(busy.rounded(.up))) cores would be busy, and this host has \(host.cores)"
        }
        return nil
    }
}
