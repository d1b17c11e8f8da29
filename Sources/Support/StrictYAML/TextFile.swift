package import Foundation

/// A file that a person has edited, with checks for invisible mistakes such as its encoding or no-break spaces.
package struct TextFile {
    /// The file's name in errors.
    package let name: String
    private let bytes: Data

    /// Reads a file; `name` is what errors call it, by default its path.
    package init(_ path: String, name: String? = nil) throws(YAMLError) {
        self.name = name ?? path
        do {
            let file = try FileHandle(forReadingFrom: URL(filePath: path))
            defer { try? file.close() }
            // One more byte than the limit is enough to refuse the file.
            bytes = try file.read(upToCount: YAMLLimits.bytes + 1) ?? Data()
        } catch {
            let reason = FileManager.default.fileExists(atPath: path) ? "cannot be read" : "does not exist"
            throw YAMLError(file: self.name, line: nil, message: "this file \(reason)")
        }
    }

    package init(bytes: Data, name: String) {
        self.name = name
        self.bytes = bytes
    }

    /// Its text; throws if it is too large, or with the first line that is not UTF-8.
    package func text() throws(YAMLError) -> String {
        guard bytes.count <= YAMLLimits.bytes else { throw YAMLLimits.tooLarge(name) }
        return try textOfAnySize()
    }

    /// The same for a file whose size the caller has checked.
    package func textOfAnySize() throws(YAMLError) -> String {
        guard utf16 == nil else {
            throw YAMLError(file: name, line: 1, message: "this file is UTF-16; save it as UTF-8")
        }
        if let text = String(validating: bytes, as: UTF8.self) {
            if let conflict = YAMLError(conflictIn: text, file: name) { throw conflict }
            return text
        }
        let index = bytes.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
            .firstIndex { String(validating: $0, as: UTF8.self) == nil }
        throw YAMLError(
            file: name, line: index.map { $0 + 1 }, message: "this is not UTF-8 text; save it as UTF-8")
    }

    /// The text as its author sees it, to tell what the file is meant to be even if no parser can read it.
    ///
    /// It is empty for a binary file.
    package var apparentText: String {
        guard utf16 != nil || !bytes.prefix(1024).contains(0) else { return "" }
        let text = decoded
        guard text.utf8.contains(where: { $0 >= 0x80 || $0 == UInt8(ascii: "\r") }) else { return text }
        return String(text.asSeen.unicodeScalars.filter { $0 != "\r" })
    }

    /// The first of the ``YAMLLimits`` that it passes, in whatever encoding it is.
    package var yamlExcess: YAMLError? {
        guard bytes.count <= YAMLLimits.bytes else { return YAMLLimits.tooLarge(name) }
        return YAMLLimits.excess(in: decoded, file: name)
    }

    /// Why the file is not valid YAML, or not the YAML that it looks like; duplicate keys are allowed, as in Ansible.
    package var yamlMistake: YAMLError? {
        do throws(YAMLError) {
            return YAMLSyntax(try text(), file: name).mistake
        } catch {
            return error
        }
    }

    /// What keeps it from being read as an INI file, apart from its syntax.
    package var iniMistake: YAMLError? {
        if bytes.starts(with: [0xEF, 0xBB, 0xBF]) {
            return YAMLError(
                file: name, line: 1,
                message: "this file begins with a byte order mark; save it as UTF-8 without one")
        }
        do throws(YAMLError) {
            return try text().textLines.enumerated().lazy.compactMap { [name] index, line in
                YAMLError(invisibleIn: line.prefix { !"#;\"'".contains($0) }, file: name, line: index + 1)
            }.first
        } catch {
            return error
        }
    }

    private var decoded: String {
        utf16.flatMap { String(data: bytes, encoding: $0) } ?? String(decoding: bytes, as: UTF8.self)
    }

    /// The file's encoding if it is UTF-16, detected by the byte order mark or by a zero byte in the first character.
    private var utf16: String.Encoding? {
        let start = Array(bytes.prefix(2))
        if start == [0xFF, 0xFE] || start == [0xFE, 0xFF] { return .utf16 }
        guard start.count(where: { $0 == 0 }) == 1, start.count == 2 else { return nil }
        return start[0] == 0 ? .utf16BigEndian : .utf16LittleEndian
    }
}

extension YAMLError {
    /// The error for the first marker that a merge has left in a text; nil if it has none.
    ///
    /// A line of `=` alone is no marker, since it also underlines a heading.
    package init?(conflictIn text: String, file: String) {
        guard strstr(text, "<<<<<<<") != nil || strstr(text, ">>>>>>> ") != nil,
            let index = text.textLines.firstIndex(where: { $0.starts(with: #/<{7,}(\s|$)|>{7}\s/#) })
        else { return nil }
        self.init(
            file: file, line: index + 1,
            message:
                "this line is a marker of a merge conflict; resolve it, or indent the marker if it is an example"
        )
    }
}

extension StringProtocol {
    /// Whether it has a character that a parser takes for a letter, and a person for a space or for nothing.
    package var hasOddSpace: Bool { !invisibleCharacters.isEmpty }

    /// The lines between LFs, empty ones included.
    var textLines: [String] {
        utf8.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false).map {
            String(decoding: $0, as: UTF8.self)
        }
    }
}
