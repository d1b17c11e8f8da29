import Foundation

extension StringProtocol {
    /// The text without white space at either end.
    var trimmed: String {
        var text = drop(while: \.isWhitespace)
        while text.last?.isWhitespace == true { text = text.dropLast() }
        return String(text)
    }

    /// The lines between LFs, empty ones included.
    var lines: [String] {
        utf8.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false).map {
            String(decoding: $0, as: UTF8.self)
        }
    }
}

extension String {
    /// Whether it contains one of the texts, byte for byte; the standard library's search is too slow for megabytes.
    package func has(anyOf texts: [String]) -> Bool {
        withCString { whole in texts.contains { strstr(whole, $0) != nil } }
    }

    package func has(_ text: String) -> Bool { strstr(self, text) != nil }

    /// What precedes the first place that has a text; nil if there is none.
    func text(before text: String) -> Substring? {
        let offset = withCString { whole in strstr(whole, text).map { whole.distance(to: $0) } }
        return offset.map { self[..<utf8.index(startIndex, offsetBy: $0)] }
    }

    func begins(withAnyOf texts: [String]) -> Bool { texts.contains { hasPrefix($0) } }

    /// Its letters and digits in lower case, with one space around each word, to search for phrases.
    var words: String {
        " " + lowercased().split { !$0.isLetter && !$0.isNumber }.joined(separator: " ") + " "
    }
}

extension [UInt8] {
    /// The indices of a byte; in a debug build, a loop over all of them takes a hundred times as long.
    func places(of byte: UInt8) -> [Int] {
        withUnsafeBytes { bytes in
            guard let start = bytes.baseAddress else { return [] }
            var found = [Int]()
            var next = 0
            while let place = memchr(start + next, Int32(byte), count - next) {
                next = start.distance(to: place) + 1
                found.append(next - 1)
            }
            return found
        }
    }
}

extension UInt8 {
    var isASCII: Bool { self < 0x80 }
    var isUpperCase: Bool { self >= 0x41 && self <= 0x5A }
    var isLowerCase: Bool { self >= 0x61 && self <= 0x7A }
    var isLetter: Bool { isUpperCase || isLowerCase }
    var isDigit: Bool { self >= 0x30 && self <= 0x39 }
    /// Whether it may be part of a variable's name.
    var isWord: Bool { isLetter || isDigit || self == 0x5F }
    var isBlank: Bool { self == 0x20 || self == 0x09 }

    func isOne(of characters: StaticString) -> Bool {
        memchr(characters.utf8Start, Int32(self), characters.utf8CodeUnitCount) != nil
    }
}
