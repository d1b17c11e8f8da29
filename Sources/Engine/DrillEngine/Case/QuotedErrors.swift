import Basics

// An error of a lab may quote a program, and in this module any text may end in a verdict. So `"\(error)"` marks what
// the error says as a quote. Use `String(describing:)` for a text that is searched, or written to a file.
extension DefaultStringInterpolation {
    mutating func appendInterpolation(_ error: any Error) { appendLiteral(error.describedWithQuotes) }

    mutating func appendInterpolation(_ error: some Error & CustomStringConvertible) {
        appendLiteral(error.describedWithQuotes)
    }
}
