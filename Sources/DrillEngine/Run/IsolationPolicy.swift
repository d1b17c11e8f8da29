import DrillManifest
import Evidence

/// Whether the isolation was lowered on purpose, and which of its checks may then fail.
///
/// `DRILL_WALL=lowered` lets drills go on although some of the host's own files, environment or sockets can be seen
/// from inside. The run's record and each verdict say so, and the gate accepts no such verdict. If there is a way out
/// of the sandbox's network, nothing is injected even then.
struct IsolationPolicy: Sendable {
    /// The variable that lowers the isolation.
    static let variable = "DRILL_WALL"
    /// The checks that may fail if the isolation was lowered; if any other one fails, nothing is injected.
    static let lowerable = ["environment", "mounts", "files of the host", "descriptors", "abstract sockets"]

    /// Whether the isolation was lowered on purpose.
    let isLowered: Bool

    /// Reads the setting of this process.
    ///
    /// - Throws: ``DrillError`` if the variable is neither empty nor `lowered`: a typo must not weaken a run, nor seem
    ///   to.
    init(environment: [String: String] = Settings.current.variables) throws {
        let said = environment[Self.variable] ?? ""
        guard said.isEmpty || said == "lowered" else {
            throw DrillError(
                "\(Self.variable) is neither empty nor `lowered`", lastSeen: said,
                next: "unset it; with `lowered`, the gate refuses the verdicts")
        }
        isLowered = said == "lowered"
    }

    /// The setting with which a run began.
    init(of record: RunRecord) { isLowered = record.wallLowered }

    /// Checks that the isolation holds, except for what may fail if it was lowered.
    ///
    /// - Parameter refusal: The error's message if the isolation check failed.
    /// - Throws: ``DrillError`` naming each check that failed and had to hold; nothing is injected then.
    func admit(
        _ proof: [BoundaryCheck], or refusal: String = "the isolation check failed, so no fault was injected"
    ) throws {
        let broken = proof.filter { !$0.ok }
        let fatal = broken.filter { !isLowered || !Self.isLowerable($0) }
        guard !fatal.isEmpty else { return }
        let loweringWouldHelp = broken.allSatisfy(Self.isLowerable)
        throw DrillError(
            refusal,
            lastSeen: fatal.map { "\($0.check): \($0.seen)" }.joined(separator: "\n"),
            next: "run `drillctl doctor`"
                + (loweringWouldHelp
                    ? "; \(Self.variable)=lowered runs the drill anyway, but the gate refuses its verdicts"
                    : ""))
    }

    private static func isLowerable(_ check: BoundaryCheck) -> Bool {
        lowerable.contains { check.check == "sandbox: \($0)" || check.check == "operator: \($0)" }
    }
}
