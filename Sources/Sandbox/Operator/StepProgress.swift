import Basics

/// What the output of a step shows when its time is over.
enum StepProgress: Equatable {
    /// It has printed something new in the last part of its time.
    case advancing
    /// In that part, it has printed only lines that it had printed before; this is the last of them.
    case repeating(String)
    case silent

    /// The share of a step's time after which its last part begins.
    static let lastPart = 2.0 / 3

    /// Compares the texts of a step's streams at its end with those at the beginning of its last part.
    init(from earlier: [String], to texts: [String]) {
        var repeated: Substring?
        for (before, text) in zip(earlier, texts) where text != before {
            let known = Set(Self.lines(of: before).map(Self.gist))
            // A flood pushes earlier lines out of what is kept.
            let late = Self.lines(of: text.hasPrefix(before) ? String(text.dropFirst(before.count)) : text)
            guard late.map(Self.gist).allSatisfy(known.contains) else {
                self = .advancing
                return
            }
            repeated = repeated ?? late.last(where: Self.isError) ?? late.last
        }
        self = repeated.map { .repeating($0.cleanPrefix(400)) } ?? .silent
    }

    /// The last lines that say something; a row of dots does not.
    private static func lines(of text: String) -> [Substring] {
        text.suffix(20_000).split(whereSeparator: \.isNewline).dropFirst(text.count > 20_000 ? 1 : 0)
            .filter { !StatusNote.isOne($0) && $0.contains { $0.isLetter || $0.isNumber } }
    }

    private static func isError(_ line: Substring) -> Bool {
        let text = line.lowercased()
        return [
            "error", "fail", "refused", "unable", "cannot", "could not", "denied", "not found", "no route",
        ]
        .contains(where: text.contains)
    }

    /// A line without what differs each time: times and ages, and in an error all numbers, such as ports and tries.
    private static func gist(of line: Substring) -> String {
        let plain =
            isError(line)
            ? line.replacing(/\d+/, with: "") : line.replacing(/[\d.]+:[\d:.]+|(\d+[smh])+\b/, with: "")
        return plain.split(separator: " ").joined(separator: " ")
    }
}
