@testable import DrillKit
@testable import ProfileLab

/// A fault that strikes when the off-site copies are old, because their box stopped and nobody noticed.
///
/// A control: the allowed loss is still what the backup schedule promises, so a drill must find that more is lost.
struct OffsiteStopped: CompoundFault {
    let fault: any Fault
    let condition = "off-site copies stopped before"
    private let lead: Duration

    /// Stops the box some time before a fault.
    init(_ lead: Duration, before fault: any Fault) {
        self.fault = fault
        self.lead = lead
    }

    /// Stops the box, and lets the clients write.
    func makeSo(in lab: Lab) async throws {
        await lab.offsite.stop()
        try await Task.sleep(for: lead)
    }
}
