/// A character that a word processor or a web page has left in a command, and that bash reads in another way than a person.
struct Mistyping {
    enum Kind {
        case curlyQuote
        case dash
        case spaceAfterBackslash
    }

    let kind: Kind
    /// The character, or the backslash with its space.
    let text: String
    /// The offset into the script's UTF-8.
    var offset: Int
    /// Whether it only changes how a message looks.
    var isHarmless = false

    private static let quotes = Set("‘’‚“”„«»".unicodeScalars)
    /// Unicode's hyphens, its dashes and its minus sign.
    private static let dashes = Set("\u{2010}\u{2011}\u{2012}\u{2013}\u{2014}\u{2015}\u{2212}".unicodeScalars)

    /// The mistake at an offset outside all quotes, in the word that begins at `start`; nil if there is none.
    init?(at offset: Int, inWordAt start: Int, of bytes: [UInt8]) {
        self.offset = offset
        if bytes[offset] == 0x5C {
            guard Self.isMeantToContinue(at: offset, beginsWord: offset == start, in: bytes) else {
                return nil
            }
            kind = .spaceAfterBackslash
            text = String(decoding: bytes[offset...].prefix(2), as: UTF8.self)
            return
        }
        guard bytes[offset] == 0xE2 || bytes[offset] == 0xC2 else { return nil }
        let scalars = String(decoding: bytes[offset...].prefix(6), as: UTF8.self).unicodeScalars
        guard let scalar = scalars.first else { return nil }
        // In a name such as `Anna’s`, a straight apostrophe would open a quote.
        let isApostrophe =
            scalar == "’" && offset > start && (bytes[offset - 1].isLetter || !bytes[offset - 1].isASCII)
            && scalars.dropFirst().first?.properties.isAlphabetic == true
        let beginsOption = offset == start || offset == start + 1 && bytes[start] == 0x2D
        if Self.quotes.contains(scalar), !isApostrophe {
            kind = .curlyQuote
        } else if Self.dashes.contains(scalar), beginsOption {
            kind = .dash
        } else {
            return nil
        }
        text = String(scalar)
    }

    /// Whether only blanks or a comment follow a backslash on its line, and the next line looks like the command's rest.
    ///
    /// The backslash of `cut -d\ ` is meant to quote its space.
    private static func isMeantToContinue(at offset: Int, beginsWord: Bool, in bytes: [UInt8]) -> Bool {
        var rest = bytes[(offset + 1)...].drop(while: \.isBlank)
        guard rest.startIndex > offset + 1 else { return false }
        if rest.first == 0x23, beginsWord { rest = rest.drop { $0 != 0x0A } }
        guard rest.popFirst() == 0x0A, let next = rest.first, next != 0x0A else { return false }
        return beginsWord || next.isBlank
    }

    var message: String {
        let number = String(text.unicodeScalars.first?.value ?? 0, radix: 16, uppercase: true)
        let named = "`\(text)` (U+\(number.count < 4 ? "00" : "")\(number))"
        return switch kind {
        case .curlyQuote: "bash treats the curly quote \(named) as a letter; type a straight quote"
        case .dash: "the dash \(named) does not begin an option; type `--` or `-`"
        case .spaceAfterBackslash:
            "a space follows the backslash, so the command does not continue on the next line; "
                + "end the line with the backslash"
        }
    }
}

extension ShellScript {
    /// The mistyped characters, also those in a quoted script for `ssh` or `bash -c`, in order.
    var mistypings: [Mistyping] {
        guard
            !bytes.places(of: 0xE2).isEmpty || !bytes.places(of: 0xC2).isEmpty
                || !bytes.places(of: 0x5C).isEmpty
        else { return [] }
        var own = unquotedMistypings
        var nested: [Mistyping] = []
        for (index, command) in commands.enumerated() {
            let calls = Call.all(in: command)
            let isPiped = commands[(index + 1)...].first.map { $0.isJoined && $0.hasInput } == true
            if ["echo", "printf"].contains(calls.last?.name),
                command.redirections.isEmpty, !command.isInSubshell, !isPiped
            {
                let offsets = command.range.lowerBound...command.range.upperBound
                for place in own.on(offsets, by: \.offset).indices {
                    own[place].isHarmless = own[place].kind != .spaceAfterBackslash
                }
            }
            guard let script = calls.lazy.compactMap(\.script).first else { continue }
            var seen: Set<String> = []
            for var one in ShellScript(script).mistypings
            where seen.insert("\(one.text)\(one.isHarmless)").inserted {
                one.offset = (bytes[command.range].firstRange(of: one.text.utf8) ?? command.range).lowerBound
                nested.append(one)
            }
        }
        return (own + nested).filter { !$0.isHarmless || $0.kind != .dash }.sorted { $0.offset < $1.offset }
    }
}
