import Foundation

/// Searches the lines of a change for the regular expression of one rule, within a limit of processor time.
///
/// It uses ICU, because Swift's `Regex` cannot be stopped, and takes thirty times as long.
final class ContentSearch {
    enum Result: Equatable {
        case found, notFound
        /// The search has exceeded its limit at this line of the file.
        case exceeded(line: Int)
    }

    static let limit = "1 s of processor time, and 1 s more for each MB; 10 million steps in one line"

    /// ICU reports each position of a line, and every 10,000 steps; after some 50 million, it silently finds no match.
    private static let mostReportsOfSteps = 1000

    private let expression: NSRegularExpression
    private var allowedSeconds = 1.0
    private var usedSeconds = 0.0
    private var reports = 0

    /// Nil if the pattern is not a valid regular expression.
    init?(_ pattern: String) {
        // Unlike PCRE, ICU refuses a brace that is no repetition, as in `{{ name }}`, and two of Python's spellings.
        let tokens = /\\Q.*?\\E|\\[pPxN]\{[^}]*\}|\\.|\{[0-9]+,?[0-9]*\}|\{,[0-9]+\}|[{}]|\(\?P</
        let translated = pattern.replacing(tokens) { match in
            switch match.output {
            case "{", "}": "\\\(match.output)"
            case "(?P<": "(?<"
            case let token where token.hasPrefix("{,"): "{0\(token.dropFirst())"
            default: String(match.output)
            }
        }
        guard let expression = try? NSRegularExpression(pattern: translated) else { return nil }
        self.expression = expression
    }

    /// `numbers` has the number of each line in its file.
    func search(_ lines: [String], numbered numbers: [Int]) -> Result {
        let start = Self.secondsOfThread - usedSeconds
        defer { usedSeconds = Self.secondsOfThread - start }
        for (line, number) in zip(lines, numbers) {
            allowedSeconds += Double(line.utf8.count + 1) / 1e6 + Self.secondsForEachLine
            var result = Result.notFound
            let range = NSRange(location: 0, length: line.utf16.count)
            let lastReport = reports + range.length + Self.mostReportsOfSteps
            expression.enumerateMatches(
                in: line, options: [.reportProgress, .reportCompletion], range: range
            ) {
                [self] match, flags, stop in
                reports += 1
                if match != nil {
                    result = .found
                } else if flags.contains(.internalError) || reports > lastReport
                    || (reports & 255 == 0 && Self.secondsOfThread - start > allowedSeconds)
                {
                    // ICU reports an error if its stack for backtracking is full.
                    result = .exceeded(line: number)
                } else {
                    return
                }
                stop.pointee = true
            }
            if result != .notFound { return result }
        }
        return .notFound
    }

    /// Even an empty line takes some time, which is not the expression's fault.
    private static let secondsForEachLine = 1e-5

    /// Processor time, so that a busy host does not change the result.
    private static var secondsOfThread: Double {
        var time = timespec()
        clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time)
        return Double(time.tv_sec) + Double(time.tv_nsec) / 1e9
    }
}
