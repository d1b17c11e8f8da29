import Basics

/// Finds the phrases of some languages in prose.
///
/// A phrase only leads to a finding, and never changes what runs. The one exception is "On app:" with a lab machine's name.
struct Wording: Sendable {
    /// The cues of a text.
    struct Cues: Sendable {
        fileprivate var found: [Cue: Bool] = [:]
        /// The lab's machine, if the text names exactly one.
        fileprivate(set) var machine: String?
        /// The lab's machine, if the text ends with a sentence such as "On app:".
        fileprivate(set) var closingMachine: String?

        var isEmpty: Bool { found.isEmpty }

        func has(_ cue: Cue) -> Bool { found[cue] != nil }
        func isCertain(_ cue: Cue) -> Bool { found[cue] == true }
    }

    /// A word in lower case, or a sign; `^` and `$` stand at the ends of a sentence.
    private struct Token {
        let text: String
        var isCapitalised = false

        var isWord: Bool { text.first.map { $0.isLetter || $0.isNumber } == true }
        var isNumber: Bool { text.allSatisfy { $0.isNumber || $0 == "." } }

        /// Whether it looks like `pi2`, `pi2.home` or an address.
        var isHost: Bool {
            let name = text.prefix { $0 != "." }
            return name.count > 2 && name.first?.isLetter == true && name.last?.isNumber == true
                || LabNetwork.isAddress(text)
        }
    }

    /// How many characters of a text are read: what matters about a block comes early, and a file may have megabytes.
    private static let longest = 1_000
    /// How many words `*` stands for at most.
    private static let widestGap = 6

    let languages: [Language]
    let machines: [String: String]
    /// Replace the names of the lab's machines and groups with `host1`, which every language recognises as a host.
    private let asHosts: (machines: Replacement, groups: Replacement)
    /// Caches of what was found in each text and each script with these languages.
    private let known = Memo<Cues>()
    let standIns = Memo<[(Range<Int>, Block.Likelihood)]>()

    /// The built-in languages, and those of the settings.
    init(adding more: [Language] = [], lab: LabFacts = LabFacts()) {
        languages = Language.builtIn + more
        machines = lab.machines
        asHosts = (
            Replacement(lab.machines.keys.map { ($0, "host1") }, of: .host),
            Replacement(lab.groups.map { ($0, "host1") }, of: .host)
        )
    }

    func cues(in whole: String) -> Cues { known(String(whole.prefix(Self.longest)), findCues) }

    private func findCues(in text: String) -> Cues {
        var cues = cuesOfPhrases(in: text)
        let bytes = Array(text.utf8)
        let named = Set(
            asHosts.machines.matches(in: bytes).compactMap {
                machines[String(decoding: bytes[$0.range], as: UTF8.self)]
            })
        cues.machine = named.count == 1 ? named.first : nil
        if !named.isEmpty, let last = text.firstMatch(of: /(?:^|[.!\]] )(\w+) `?([\w.-]+)`? ?:$/),
            cuesOfPhrases(in: "\(last.1) host1:").has(.place)
        {
            cues.closingMachine = machines[String(last.2)]
        }
        guard !cues.has(.place), !cues.has(.mention) else { return cues }
        // A group often has a name such as "web", so a mere mention of it says nothing.
        for (spelt, kinds) in [
            (asHosts.machines(text), [Cue.place, .mention]), (asHosts.groups(text), [.place]),
        ]
        where spelt != text {
            for cue in kinds.filter(cuesOfPhrases(in: spelt).has) {
                cues.found[cue] = false
            }
        }
        return cues
    }

    private func cuesOfPhrases(in text: String) -> Cues {
        let sentences = Self.sentences(of: text)
        var cues = Cues()
        for (index, written) in sentences.enumerated() {
            let scores = languages.map { language in written.count { language.common.contains($0.text) } }
            for (language, score) in zip(languages, scores) {
                var phrases = Self.phrases(of: language, in: Self.withoutFillers(written, of: language))
                // "On" begins a place in English, and any sentence in French.
                if score != scores.max() || phrases.contains(where: { $0.cue == .unless }) {
                    phrases.removeAll { [.place, .mention, .variant].contains($0.cue) }
                }
                if index > 0 { phrases.removeAll { [.instruction, .condition].contains($0.cue) } }
                for phrase in phrases {
                    let isOpening = phrase.parts[0] == ["^"]
                    cues.found[phrase.cue] =
                        cues.isCertain(phrase.cue) || phrase.isCertain && (index == 0 || !isOpening)
                }
            }
        }
        return cues
    }

    /// Whether a text is in one of the languages, or too short to tell.
    func understands(_ text: String) -> Bool {
        let tokens = Array(Self.sentences(of: text).joined())
        let words = tokens.filter { $0.text.first?.isLetter == true }
        // A few labels and keywords have none of the frequent words, in any language.
        let hasSentence =
            words.count >= 20 || words.count >= 6 && tokens.split { !$0.isWord }.contains { $0.count >= 5 }
        // Some writing systems have no spaces.
        let isLong = hasSentence || words.contains { $0.text.utf8.count > 2 * max(8, $0.text.count) }
        return !isLong
            || languages.contains { language in
                words.count { language.common.contains($0.text) } * 12 >= words.count
            }
    }

    private static func phrases(of language: Language, in sentence: [Token]) -> [Language.Phrase] {
        var found = [Language.Phrase]()
        var next = 0
        for token in sentence {
            next += 1
            guard let begun = language.phrases[token.text] else { continue }
            found += begun.filter { matches($0.parts, from: 1, sentence, from: next, language) }
        }
        return found
    }

    private static func matches(
        _ parts: [Set<String>], from index: Int, _ tokens: [Token], from start: Int, _ language: Language
    ) -> Bool {
        guard index < parts.count else { return true }
        guard start < tokens.count else { return false }
        let part = parts[index]
        let token = tokens[start]
        if part.contains("?") || part.contains("*") {
            let end = min(tokens.count, start + (part.contains("?") ? 1 : widestGap))
            var next = start
            while !matches(parts, from: index + 1, tokens, from: next, language) {
                guard next < end, tokens[next].isWord else { return false }
                next += 1
            }
            return true
        }
        let fits =
            part.contains(token.text) || part.contains("WORD") && token.isWord
            || part.contains("MACHINE") && (language.machines.contains(token.text) || token.isHost)
            || part.contains("NAME") && token.isCapitalised
        return fits && matches(parts, from: index + 1, tokens, from: start + 1, language)
    }

    /// The sentence without the numbers and fillers with which it, or a clause of it, begins.
    private static func withoutFillers(_ sentence: [Token], of language: Language) -> [Token] {
        sentence.reduce(into: []) { kept, token in
            let opens = kept.last?.text == "^" || kept.last?.text == ","
            if opens, token.isNumber || token.text == "," || language.fillers.contains(token.text) { return }
            kept.append(token)
        }
    }

    private static func sentences(of text: String) -> [[Token]] {
        var sentences: [[Token]] = []
        var sentence: [Token] = []
        var word = ""
        let characters = Array(text.prefix(longest)) + [".", " "]
        for (character, next) in zip(characters, characters.dropFirst()) {
            let isInName = character == "." && !word.isEmpty && (next.isLetter || next.isNumber)
            if character.isLetter || character.isNumber || isInName {
                word.append(character)
                continue
            }
            if !word.isEmpty {
                sentence.append(
                    Token(text: word.lowercased(), isCapitalised: word.first?.isUppercase == true))
                word = ""
            }
            guard character != " " else { continue }
            if next == " " || next == ".", ".!?:;—".contains(character) {
                if sentence.contains(where: { !$0.isNumber }) {
                    sentences.append([Token(text: "^")] + sentence + [Token(text: "$")])
                }
                sentence = []
            } else if let sign = character.unicodeScalars.first, "(),❌⛔🚫✗✘☠".unicodeScalars.contains(sign) {
                sentence.append(Token(text: String(sign)))
            }
        }
        return sentences
    }
}
