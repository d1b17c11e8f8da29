/// Turns names of suites and cases into names of folders.
enum SafeName {
    /// The maximum length of a name, in characters.
    static let limit = 80

    /// A name of ASCII letters, digits, dots, underscores and hyphens that starts with a letter or digit.
    ///
    /// Such a name can neither lead out of its folder nor be hidden in it. Different names can give the same result.
    /// The suffix, which must consist of such characters too, is kept whole; the name before it is cut to fit.
    static func of(_ name: String, suffix: String = "") -> String {
        var safe = ""
        for character in name {
            if character.isASCII, character.isLetter || character.isNumber || "._-".contains(character) {
                safe.append(character)
            } else if safe.last != "-" {
                safe.append("-")
            }
        }
        let trimmed = safe.drop { "._-".contains($0) }.prefix(limit - suffix.count)
        let ended = trimmed.reversed().drop { "._-".contains($0) }.reversed()
        return (ended.isEmpty ? "unnamed" : String(ended)) + suffix
    }
}
