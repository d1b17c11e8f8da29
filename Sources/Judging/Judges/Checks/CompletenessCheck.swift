import Evidence

/// Reports the later phases that have stopped, and what any phase could not check.
struct CompletenessCheck: Check {
    let findings: [any CaseFinding]

    init?(_ judged: JudgedCase) {
        let record = judged.record
        // `HealthCheck` reports an early stop, and `BootCheck` one after the reboot.
        let stop = record.earlyEnding == nil && record.ending?.cause != .restart ? record.ending : nil
        findings = [stop].compactMap(\.self) + record.doubts
    }
}
