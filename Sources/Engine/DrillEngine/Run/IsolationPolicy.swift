import DrillManifest
import Evidence

/// Decides whether a drill may start although some isolation checks have failed.
///
/// With `DRILL_WALL=lowered`, drills run even if the sandbox can see some files, variables or sockets of the
/// host. The run's record and each verdict then say so, and the gate refuses these verdicts. If the sandbox can
/// reach an outside network, no fault is injected even with this setting.
struct IsolationPolicy: Sendable {
    static let variable = "DRILL_WALL"
    /// The names of the isolation checks that may fail with `DRILL_WALL=lowered`.
    static let lowerable = ["environment", "mounts", "files of the host", "descriptors", "abstract sockets"]

    let isLowered: Bool

    /// Throws if `DRILL_WALL` is neither empty nor `lowered`, so that the user notices a typo.
    init(environment: [String: String] = Settings.current.variables) throws {
        let value = environment[Self.variable] ?? ""
        guard value.isEmpty || value == "lowered" else {
            throw DrillError(
                "\(Self.variable) is neither empty nor `lowered`", lastSeen: value,
                next: "unset it; with `lowered`, the gate refuses the verdicts")
        }
        isLowered = value == "lowered"
    }

    /// Creates the policy that was in force when a run began.
    init(of record: RunRecord) { isLowered = record.wallLowered }

    /// Throws an error with the message `refusal` if an isolation check has failed that this policy requires.
    func admit(
        _ proof: [BoundaryCheck], or refusal: String = "the isolation check failed, so no fault was injected"
    ) throws {
        let failed = proof.filter { !$0.ok }
        let fatal = isLowered ? failed.filter { !Self.isLowerable($0) } : failed
        guard !fatal.isEmpty else { return }
        let details = fatal.map { failure in "\(failure.check): \(failure.seen)" }
        throw DrillError(refusal, lastSeen: details.joined(separator: "\n"), next: Self.advice(for: failed))
    }

    /// Suggests `DRILL_WALL=lowered` only if the drill would then run.
    private static func advice(for failedChecks: [BoundaryCheck]) -> String {
        let advice = "run `drillctl doctor`"
        guard failedChecks.allSatisfy(isLowerable) else { return advice }
        return advice + "; \(variable)=lowered runs the drill anyway, but the gate refuses its verdicts"
    }

    private static func isLowerable(_ check: BoundaryCheck) -> Bool {
        lowerable.contains { name in check.check == "sandbox: \(name)" || check.check == "operator: \(name)" }
    }
}
