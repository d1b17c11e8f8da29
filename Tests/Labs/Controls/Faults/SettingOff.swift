@testable import DrillKit
@testable import ProfileLab

/// A power cut on a database whose `fsync` or `full_page_writes` somebody switched off.
///
/// Without the first it acknowledges writes that are only in memory. Without the second it cannot repair a page that
/// was half written.
///
/// A control: a drill of it must fail.
struct SettingOff: CompoundFault {
    let fault: any Fault
    var condition: String { "with \(setting) off" }
    private let setting: String

    /// Switches a setting of the database off some seconds before a fault.
    init(_ setting: String, before fault: any Fault) {
        self.setting = setting
        self.fault = fault
    }

    /// Sets it in the running server, and lets the clients write for a while.
    func makeSo(in lab: Lab) async throws {
        // A segment that was archived and then lost by the cut would be written again with other content. The archive
        // would refuse that, and the lab would never be whole. So the current segment ends here, and the next one is
        // archived only 30 s after its first change.
        _ = try await lab.database.ask("SELECT pg_switch_wal()")
        _ = try await lab.database.ask("ALTER SYSTEM SET \(setting) = off")
        _ = try await lab.database.ask("SELECT pg_reload_conf()")
        try await Task.sleep(for: .seconds(8))
        // The running server does not reload this setting. Only the server that starts after the cut reads it.
        _ = try await lab.database.ask("ALTER SYSTEM RESET \(setting)")
        // Without `fsync` the server does not flush this file either. What it writes from now on can still be lost.
        _ = try await lab.database.administrate(["sync", "\(Database.folder)/postgresql.auto.conf"])
        try await Task.sleep(for: .seconds(4))
    }
}
