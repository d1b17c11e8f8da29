import Runbooks

/// The error with which psql's output ends; its very last line is often only a `^`.
struct PsqlError {
    let message: String
    /// The line of psql's standard input, if the error names one.
    private let inputLine: Int?

    init?(in output: String) {
        let lines = output.split(whereSeparator: \.isNewline)
        guard
            let last = lines.last(where: { !$0.contains(/^(?:LINE \d+|DETAIL|HINT|CONTEXT|QUERY): |^ *\^$/) }
            ),
            let match = last.wholeMatch(of: /(?:psql:<stdin>:(\d+): )?(ERROR:  .*)/)
        else { return nil }
        message = String(match.2.prefix(400))
        inputLine = match.1.flatMap { Int($0) }
    }

    /// The error's line in the runbook; nil unless the block gives exactly one here-document to psql.
    func line(in block: Block) -> Int? {
        let lines = block.script.split(separator: "\n", omittingEmptySubsequences: false)
        let openings = lines.indices.filter { lines[$0].contains(/psql.*[^<]<<[^<]/) }
        guard let inputLine, openings.count == 1 else { return nil }
        return min(block.firstLine + openings[0] + inputLine, block.lastLine)
    }
}
