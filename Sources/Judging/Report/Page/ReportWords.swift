import Evidence

/// Texts that several pages share.
enum ReportWords {
    /// A moment to the minute, in UTC.
    static func moment(_ moment: Timestamp) -> String {
        moment.description.prefix(16).replacing("T", with: " ") + " UTC"
    }

    /// A commit, and whether the checkout had other changes.
    static func commit(_ commit: String?, dirty: Bool?) -> String {
        guard let commit, commit != "unknown" else { return "not known" }
        let state =
            switch dirty {
            case true?: " with uncommitted changes"
            case false?: " (clean)"
            case nil: ""
            }
        return commit.prefix(12) + state
    }
}
