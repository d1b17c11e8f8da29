import Evidence

/// Decides whether the operator can still log in to each machine, and use sudo there.
enum LoginCheck: Check {
    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        guard let change = judged.record.change else { return CheckResult() }
        for (machine, error) in change.refusedBefore.sorted(by: <) {
            verdict.warn("A new SSH login with sudo on \(machine) already fails without the change: \(error)")
        }
        guard let refusedAfter = change.refusedAfter else { return CheckResult() }
        let newlyRefused = refusedAfter.filter { machine, _ in change.refusedBefore[machine] == nil }
        let objections = newlyRefused.sorted(by: <).map { machine, error in
            Objection.failed(.login, "a new SSH login with sudo no longer works on \(machine): \(error)")
        }
        return CheckResult(
            name: "login", objections: objections, success: "a new SSH login with sudo works as before")
    }
}
