import Boundary

/// What the driver reports of a step besides its exit status, in small files.
struct DriverNotes: Sendable {
    /// A command that failed with errexit on.
    struct Failure: Sendable, Equatable {
        var status: Int32
        /// The Markdown line; 0 if the failing command is not in the block.
        var line: Int
        /// How many subshells deep it was.
        var depth: Int
    }

    /// The failures in the order in which they happened: inner subshells before outer ones.
    var failures: [Failure] = []
    /// The processes that the step left running, each as "pid command line".
    var left: [String] = []
    /// How the shell ended, if it could still record that.
    struct Exit: Sendable, Equatable {
        var status: Int32
        /// The Markdown line of the `exit`; 0 if something else ended it.
        var line: Int
    }

    /// How the shell ended; nil if it is alive, or if it was killed or replaced.
    var exit: Exit?
    /// Whether the block was not run at all, because bash cannot parse it.
    var isSyntaxError = false

    /// Whether the block ended before its last line, and the shell went on.
    var isBroken = false

    /// The first line of the last statement that began on the operator's side.
    var runningLine: Int?
    /// The line of the last pipeline there whose last command succeeded after another had failed.
    var pipedLine: Int?

    private static let names = [".failed", ".left", ".exit", ".syntax", ".broken", ".running", ".piped"]

    /// Reads the notes of the step that ended.
    init(in folder: String) {
        func lines(_ name: String) -> [String]? {
            (try? SharedPath("\(folder)/\(name)").text())?.split(separator: "\n").map(String.init)
        }
        failures = (lines(".failed") ?? []).compactMap { line in
            let fields = line.split(separator: " ").compactMap { Int32($0) }
            guard fields.count == 3 else { return nil }
            return Failure(status: fields[0], line: Int(fields[1]), depth: Int(fields[2]))
        }
        left = lines(".left") ?? []
        if let fields = lines(".exit")?.first?.split(separator: " ").map({ Int32($0) }), fields.count == 2,
            let status = fields[0], let line = fields[1]
        {
            exit = Exit(status: status, line: Int(line))
        }
        isSyntaxError = lines(".syntax") != nil
        isBroken = lines(".broken") != nil
        runningLine = lines(".running")?.first.flatMap { Int($0) }
        pipedLine = lines(".piped")?.first.flatMap { Int($0) }
    }

    /// The failure that ended the shell, as noted in the innermost subshell.
    ///
    /// A subshell's failure counts only if the same status was noted outside it right after. Otherwise the block went
    /// on, as it does after a background job's failure.
    var failure: Failure? {
        guard let last = failures.lastIndex(where: { $0.depth == 0 }) else { return nil }
        var inner = failures[last]
        for failure in failures[..<last].reversed() {
            guard failure.depth > inner.depth, failure.status == inner.status, failure.line > 0 else { break }
            inner = failure
        }
        return inner
    }

    /// Deletes the notes of the previous step.
    static func clear(_ folder: String) {
        for name in names { try? SharedPath("\(folder)/\(name)").remove() }
    }
}
