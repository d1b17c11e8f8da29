import Foundation

extension Character {
    /// The part of it that a person cannot see, such as a soft hyphen, or cannot tell from an ordinary space.
    ///
    /// A joiner or a variation selector is not meant if it belongs to an emoji, or to a letter of another script.
    fileprivate var invisibleScalar: Unicode.Scalar? {
        let isOfOtherScript = unicodeScalars.contains { !$0.isASCII && !$0.isInvisible }
        return isOfOtherScript ? nil : unicodeScalars.first(where: \.isInvisible)
    }
}

extension Unicode.Scalar {
    fileprivate var isInvisible: Bool {
        guard !isASCII else { return properties.generalCategory == .control && !properties.isWhitespace }
        return properties.isWhitespace || properties.isDefaultIgnorableCodePoint
            || [.format, .control].contains(properties.generalCategory)
    }

    /// What a message calls it, such as `soft hyphen (U+00AD)`.
    package var spelledOut: String {
        "\(properties.name?.lowercased() ?? "control character") (U+\(String(format: "%04X", value)))"
    }
}

extension StringProtocol {
    /// The characters that a program takes for letters, although a person sees only a space or nothing.
    package var invisibleCharacters: [Unicode.Scalar] {
        mayHaveInvisibleCharacters ? compactMap(\.invisibleScalar) : []
    }

    /// The text as a person reads it, with ordinary spaces and without the other ``invisibleCharacters``.
    package var asSeen: String {
        guard mayHaveInvisibleCharacters else { return String(self) }
        let scalars = flatMap { character -> [Unicode.Scalar] in
            guard character.invisibleScalar != nil else { return Array(character.unicodeScalars) }
            return character.unicodeScalars.compactMap {
                !$0.isInvisible ? $0 : $0.properties.isWhitespace ? " " : nil
            }
        }
        return String(String.UnicodeScalarView(scalars))
    }

    /// Most texts are plain ASCII, and their bytes are much faster to read than their characters.
    private var mayHaveInvisibleCharacters: Bool {
        utf8.contains { $0 >= 0x7F || $0 < 0x09 || $0 > 0x0D && $0 < 0x20 }
    }
}

extension YAMLError {
    /// The error for the first invisible character of a line; nil if it has none.
    init?(invisibleIn text: some StringProtocol, file: String, line: Int) {
        guard let scalar = text.invisibleCharacters.first else { return nil }
        self.init(file: file, line: line, message: "this line \(Self.complaint(about: scalar))")
    }

    package static func complaint(about scalar: Unicode.Scalar) -> String {
        "has a \(scalar.spelledOut), which is read as a letter; "
            + (scalar.properties.isWhitespace ? "type an ordinary space" : "delete it")
    }
}
