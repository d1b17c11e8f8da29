/// A reason for a refusal that no drill can remove.
struct Problem: Sendable, Hashable {
    let reason: String
    /// What the user must do about it.
    let next: String
}

extension [String] {
    /// These reasons as problems that share their next step.
    func asProblems(next: String) -> [Problem] { map { Problem(reason: $0, next: next) } }
}
