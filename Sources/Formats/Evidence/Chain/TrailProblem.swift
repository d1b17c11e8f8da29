/// An error in a trail, in words: something was changed, removed or damaged.
package struct TrailProblem: Error, Equatable, CustomStringConvertible {
    /// The line of `chain.jsonl`, counted from 1; nil when it is about the trail as a whole.
    package var line: Int?
    /// The case's folder below the evidence folder; nil when it is not about one case.
    package var folder: String?
    /// The file that differs from its entry, below the evidence folder; nil for any other problem.
    var file: String?
    /// What is wrong.
    package var words: String

    init(line: Int? = nil, folder: String? = nil, file: String? = nil, _ words: String) {
        self.file = file
        self.line = line
        self.folder = folder
        self.words = words
    }

    /// The problem in one line, beginning with its place.
    package var description: String {
        let places = [line.map { "\(ChainLog.name):\($0)" }, folder].compactMap(\.self)
        return (places + [words]).joined(separator: ": ")
    }
}
