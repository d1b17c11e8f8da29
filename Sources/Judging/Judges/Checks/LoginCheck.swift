import Basics
import Evidence
import Findings

/// Checks that the operator can still log in to each machine, and use sudo there.
struct LoginCheck: Check {
    private struct RefusedLogin: CaseFinding {
        let subject: String
        let errorBefore: String?
        let errorAfter: String?

        let aspect = Verdict.Cause.login
        var isInBase: Bool { errorBefore != nil }
        var words: Explanation {
            "a new SSH login with sudo no longer works on \(subject): \(errorAfter ?? "")"
        }
        var note: String? {
            errorBefore.map {
                "A new SSH login with sudo on \(subject) already fails without the change: \($0)"
            }
        }
    }

    let name: String? = "login"
    let findings: [any CaseFinding]
    let success: String?

    init?(_ judged: JudgedCase) {
        guard let change = judged.record.change else { return nil }
        let before = change.refusedBefore
        let after = change.refusedAfter ?? [:]
        findings = Set(before.keys).union(after.keys).sorted().map { machine in
            RefusedLogin(subject: machine, errorBefore: before[machine], errorAfter: after[machine])
        }
        success = change.refusedAfter == nil ? nil : "a new SSH login with sudo works as before"
    }
}
