import DrillKit

/// A fault that injects nothing, but still looks for its own effects.
///
/// A control for the confirmation of every fault: a drill of it must come out unproven.
struct SwitchedOff: Fault {
    private let fault: any Fault

    init(_ fault: any Fault) { self.fault = fault }

    var kind: String { fault.kind }
    var target: String { fault.target }
    var vantage: String { fault.vantage }

    func inject(into lab: Lab) {}
    func confirm(in lab: Lab) async throws -> String { try await fault.confirm(in: lab) }
}
