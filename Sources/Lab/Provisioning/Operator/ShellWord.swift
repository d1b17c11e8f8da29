extension String {
    /// The text as one word of any POSIX shell, in quotes only if it needs them.
    package var asShellWord: String {
        wholeMatch(of: /[A-Za-z0-9_.\/@:-]+/) != nil ? self : "'\(replacing("'", with: #"'\''"#))'"
    }
}
