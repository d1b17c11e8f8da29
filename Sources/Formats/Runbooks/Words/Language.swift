import Foundation
import StrictYAML

/// What a sentence may say about the commands near it; the raw values are the keys of a language's table.
enum Cue: String, Sendable, CaseIterable {
    /// The commands are typed in a certain place: "On the master node:".
    case place
    /// The sentence only mentions a machine: "Free the disk on pi2".
    case mention
    /// The named place is the operator's own computer.
    case `operator`
    /// The sentence applies to everything that follows.
    case everything
    /// The sentence is about the block before it.
    case above
    case warning
    /// The command in backquotes that follows is forbidden: "Do not".
    case prohibition
    /// The commands must not be repeated.
    case once
    /// The commands are a second way to do the same thing.
    case alternative
    /// The sentence labels one of several ways, if another label is near: "For workers:".
    case variant
    /// Like `variant`, but the label calls itself a way: "Quick method:".
    case option
    /// A title that names one of several whole recoveries: "Partial restore".
    case way
    case condition
    /// The step may be skipped.
    case optional
    /// The list after the sentence says what a command does: "The script will:".
    case description
    /// A person is to do something.
    case instruction
    /// A person is to do something that no command does, so a block below it is another step.
    case byHand
    /// A command in backquotes follows.
    case command
    /// What follows is output.
    case output
    /// The sentence only looks like a place, a label or a prohibition: "For example:".
    case unless
}

/// The table of one language.
struct Language: Sendable, Hashable {
    /// A sequence of words, of which some may vary.
    struct Phrase: Sendable, Hashable {
        let cue: Cue
        /// For each position, the words or signs that may be there.
        let parts: [Set<String>]
        /// Whether the phrase proves its cue beyond doubt.
        let isCertain: Bool
    }

    /// The language's frequent words, by which it is recognised.
    let common: Set<String>
    /// Words that may precede a sentence without changing it.
    let fillers: Set<String>
    let machines: Set<String>
    /// Words that make the number after them that of a step.
    let steps: Set<String>
    /// Prefixes that mark a word as a placeholder, in lower case.
    let placeholders: [String]
    /// The phrases by their first word.
    private(set) var phrases: [String: [Phrase]] = [:]

    /// The languages that come with the program.
    static let builtIn: [Language] = {
        let text = String(decoding: PackageResources.languages_yml, as: UTF8.self)
        do { return try YAMLNode(parsing: text, file: "languages.yml").entries().map(Language.init) } catch {
            preconditionFailure("the program's own table cannot be read: \(error)")
        }
    }()

    init(_ entry: YAMLMapping.Entry) throws(YAMLError) {
        let fields = try entry.value.mapping(
            keys: ["common", "fillers", "machines", "steps", "placeholders"] + Cue.allCases.map(\.rawValue))
        func words(_ key: String) throws(YAMLError) -> [String] {
            try fields[key]?.string().lowercased().split(whereSeparator: \.isWhitespace).map(String.init)
                ?? []
        }
        common = Self.withPlainSpellings(try words("common"))
        fillers = Self.withPlainSpellings(try words("fillers"))
        machines = Self.withPlainSpellings(try words("machines"))
        steps = Self.withPlainSpellings(try words("steps"))
        placeholders = try words("placeholders")
        for cue in Cue.allCases {
            for line in try fields[cue.rawValue]?.string().lines ?? [] {
                let written = line.split(separator: " ")
                let parts = written.filter { $0 != "!" }.map { part in
                    Self.withPlainSpellings(
                        part.split(separator: "|").map {
                            ["MACHINE", "NAME", "WORD"].contains($0) ? String($0) : $0.lowercased()
                        })
                }
                let phrase = Phrase(cue: cue, parts: parts, isCertain: written.last == "!")
                for first in parts.first ?? [] { phrases[first, default: []].append(phrase) }
            }
        }
    }

    /// The words plus their spellings without accents, except short ones: "à" and "où" would become other words.
    private static func withPlainSpellings(_ words: [String]) -> Set<String> {
        Set(
            words
                + words.filter { $0.count > 2 }.map {
                    $0.folding(options: .diacriticInsensitive, locale: nil)
                })
    }
}
