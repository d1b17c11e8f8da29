import Basics

// As in `DrillEngine`, `"\(error)"` marks what the error says as a quote, which keeps it out of the evidence.
extension DefaultStringInterpolation {
    mutating func appendInterpolation(_ error: any Error) { appendLiteral(error.describedWithQuotes) }

    mutating func appendInterpolation(_ error: some Error & CustomStringConvertible) {
        appendLiteral(error.describedWithQuotes)
    }
}
