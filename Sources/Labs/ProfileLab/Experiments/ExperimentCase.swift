/// One way in which an experiment goes wrong.
package struct ExperimentCase: Sendable, CustomStringConvertible {
    /// Its name in verdicts and in RECOVERY_MAP.md.
    package let name: String
    /// The machine that is made Vault's leader before the fault.
    package internal(set) var leader = "pi1"
    /// What goes wrong.
    package let fault: any Fault
    /// How long the clients write before the fault.
    ///
    /// If the fault may cost a store its last seconds of writes, the clients write for longer than that, so that a
    /// greater loss would show.
    package var history = Duration.zero
    /// Whether the off-site box copies the stores during the drill.
    ///
    /// Only cases that need it do so, because it costs the emulated machines time.
    package internal(set) var isKeptOffsite = false
    /// What goes wrong once more while the section is followed; nil for most cases.
    package var relapse: Relapse?
    /// What the section must say about a loss that nobody can recover; nil if it need not report any.
    package var report: LossReport?
    /// How the lab heals by itself, in words; nil for most cases.
    ///
    /// The section is still followed and must find that out, and the lab must be whole, redundancy included.
    package internal(set) var healsItself: String?

    /// Its name, which Swift Testing shows for the test case.
    package var description: String { name }
}

extension Duration {
    /// Long enough for each store to acknowledge a write, and for the slowest (``Lab/storePlans``) to acknowledge two.
    static let shortHistory = Duration.seconds(20)
    /// How far a clock without a battery falls behind after a long time off; systemd may set it forward at boot.
    static let year = Duration.seconds(365 * 24 * 3600)
}

/// A fault that strikes again in the middle of the recovery, after which the section is begun again.
package struct Relapse: Sendable {
    /// Words of the last step that is done before the fault strikes again.
    package let after: String
    /// What goes wrong.
    package let fault: any Fault
}
