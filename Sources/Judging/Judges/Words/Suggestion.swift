/// The entries with which a user can allow findings that he means.
struct Suggestion {
    /// What to do first, as a sentence; nil if the condition says it.
    var remedy: String?
    /// The words before `add`, such as `Only if you mean this,`.
    let condition: String
    let entries: [String]

    /// One failure may be the cause of the other, so no entry is suggested for either.
    static let none = "Correct the change. No entry is suggested, since several checks have failed."

    func words(forChange isChange: Bool) -> String {
        let options = entries.map { "--may-differ '\($0.replacing("'", with: #"'\''"#))'" }
        let list = entries.map { "\"\($0)\"" }.joined(separator: ", ")
        let addition = isChange ? options.joined(separator: " ") : "`mayDiffer: [\(list)]` to the case."
        return [remedy, condition, "add", addition].compactMap(\.self).joined(separator: " ")
    }
}
