/// Whether one unit or container runs, and whether it should.
package struct ServiceStatus: Codable, Sendable, Equatable {
    package enum State: String, Codable, Sendable {
        case runs
        /// It is being started or stopped, or waits for its next try.
        case starting
        /// Its program has failed, and nothing starts it again.
        case died
        /// Its program has ended by itself, without an error.
        case ended
        /// Somebody has stopped it, or it is not known why it has ended.
        case stopped
        /// Nothing has started it since its machine's boot.
        case unstarted
        /// systemd has not started it, because one of its conditions is not met.
        case skipped
        /// systemd cannot start it from its present files, although it may still run.
        case refused
        /// It is started only when it is needed, as by a socket.
        case idle
    }

    /// The label that the survey gives it, such as `web: unit nginx.service`.
    package var label: String
    package var state: State
    /// Whether a boot starts it, even if it was stopped.
    package var isEnabled = false
    /// Whether it listens on a port of TCP or UDP.
    package var isServer = false
    /// Whether it was started since the fault, the change or the reboot.
    package var wasStarted = false
    /// The line of its output that says why it has died, or what systemd says of a unit that does not start.
    package var error: String?

    package var isContainer: Bool { label.contains(": container ") }
}

/// The units and containers of a lab before a fault or a change, after it, and after the reboot.
package struct ServicesRecord: Codable, Sendable {
    package var before: [ServiceStatus]
    /// Nil if the case has ended earlier.
    package var after: [ServiceStatus]?
    /// Nil if there was no reboot.
    package internal(set) var afterBoot: [ServiceStatus]?
    /// The objection if a service has died of something that only production has, such as a file.
    package var lackOfLab: Objection?

    package init(before: [ServiceStatus]) { self.before = before }

    /// Whether a service ran, or was starting, before the fault or the change.
    package func ranBefore(_ label: String) -> Bool {
        before.contains { $0.label == label && [.runs, .starting].contains($0.state) }
    }

    /// The labels of the services whose programs have ended well by themselves.
    var ended: Set<String> {
        // A container that the shutdown has ended, and the boot has not started, has status 0 too.
        let statuses = (after ?? []) + (afterBoot ?? []).filter(\.wasStarted)
        return Set(statuses.filter { $0.state == .ended }.map(\.label))
    }
}
