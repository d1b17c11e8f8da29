import CYaml
import Yams

/// Parses one document, and finds the cause of a mistake where the parser names only a consequence.
struct YAMLSyntax {
    private let text: String
    private let file: String

    init(_ text: String, file: String) {
        self.text = text.hasPrefix("\u{FEFF}") ? String(text.dropFirst()) : text
        self.file = file
    }

    /// The document; nil if it is empty.
    func document(isForeign: Bool) throws(YAMLError) -> Node? {
        let conflict = YAMLError(conflictIn: text, file: file)
        if let mistake = conflict ?? (isForeign ? excess : excessOrMisreading) ?? misleadingSpace {
            throw mistake
        }
        do { return try Yams.compose(yaml: text) } catch { throw explain(error) }
    }

    /// The error that a foreign document has; nil if there is none, or if it is only a duplicate key.
    var mistake: YAMLError? {
        if let mistake = excess ?? misleadingSpace { return mistake }
        do { _ = try Yams.compose(yaml: text) } catch YamlError.duplicatedKeysInMapping {
            return nil
        } catch {
            return explain(error)
        }
        return nil
    }

    private var excess: YAMLError? { YAMLLimits.excess(in: text, file: file) }

    /// Also finds what is valid YAML but not what its author sees: a tag, or a character without width in a value.
    private var excessOrMisreading: YAMLError? {
        let hidden = Set(text.invisibleCharacters.filter { !$0.properties.isWhitespace })
        return YAMLLimits.excess(in: text, file: file) { event in
            let tag: UnsafeMutablePointer<UInt8>? =
                switch event.type {
                case YAML_SCALAR_EVENT: event.data.scalar.tag
                case YAML_SEQUENCE_START_EVENT: event.data.sequence_start.tag
                case YAML_MAPPING_START_EVENT: event.data.mapping_start.tag
                default: nil
                }
            guard tag == nil else {
                return "YAML takes the `!` before this value for a tag, and drops it; put the value in quotes"
            }
            guard event.type == YAML_SCALAR_EVENT, !hidden.isEmpty else { return nil }
            return String(cString: event.data.scalar.value).invisibleCharacters.first(where: hidden.contains)
                .map { "this text \(YAMLError.complaint(about: $0))" }
        }
    }

    /// The error for the first no-break space that makes the text parse differently from how it looks.
    ///
    /// A no-break space inside a value or a comment does not change the structure, and may be intended.
    private var misleadingSpace: YAMLError? {
        guard text.hasOddSpace, let seen = Self.shape(of: text.asSeen), Self.shape(of: text) != seen
        else { return nil }
        let lines = text.textLines
        let plain = lines.map(\.asSeen)
        let suspects = lines.indices.filter { lines[$0].hasOddSpace }
        let culprit = suspects.prefix(50).first { index in
            var tried = plain
            tried[index] = lines[index]
            return Self.shape(of: tried.joined(separator: "\n")) != seen
        }
        return (culprit ?? suspects.first).flatMap {
            YAMLError(invisibleIn: lines[$0], file: file, line: $0 + 1)
        }
    }

    /// The keys and the nesting of a document, without its values; nil if it is no YAML, or is past a limit.
    private static func shape(of text: String) -> [String]? {
        guard YAMLLimits.excess(in: text, file: "") == nil else { return nil }
        var shape: [String] = []
        func add(_ node: Node?) {
            shape.append(node?.mapping != nil ? "{" : node?.sequence != nil ? "[" : "")
            for item in node?.sequence ?? [] { add(item) }
            for (key, value) in node?.mapping ?? [:] {
                shape.append(key.scalar?.string.asSeen ?? "")
                add(value)
            }
            shape.append("end")
        }
        do { add(try Yams.compose(yaml: text)) } catch { return nil }
        return shape
    }

    private func explain(_ error: any Error) -> YAMLError {
        switch error as? YamlError {
        case .scanner(_, let problem, let mark, _)?, .parser(_, let problem, let mark, _)?,
            .composer(_, let problem, let mark, _)?:
            return cause(at: mark.line)
                ?? YAMLError(file: file, line: mark.line, message: "this is not valid YAML: \(problem)")
        case .duplicatedKeysInMapping(let keys, let context)?:
            return YAMLError(
                file: file, line: context.mark.line,
                message: "a key is given twice: \(keys.sorted().joined(separator: ", "))")
        case .reader(let problem, _, let value, _)?:
            let index = text.textLines.firstIndex { $0.unicodeScalars.contains { $0.value == value } }
            return YAMLError(
                file: file, line: index.map { $0 + 1 }, message: "this is not valid YAML: \(problem)")
        default: return YAMLError(file: file, line: nil, message: "this is not valid YAML: \(error)")
        }
    }

    /// The error for a common mistake on the line where the parser gave up, such as a tab; nil if there is none.
    private func cause(at number: Int) -> YAMLError? {
        let line = text.textLines.dropFirst(max(0, number - 1)).first ?? ""
        let indentation = line.prefix { $0.isWhitespace || $0 == "-" }
        if let mistake = YAMLError(invisibleIn: indentation, file: file, line: number) { return mistake }
        if indentation.contains("\t") {
            return YAMLError(file: file, line: number, message: "a tab indents this line; YAML needs spaces")
        }
        guard line.hasPrefix("```") else { return nil }
        return YAMLError(file: file, line: number, message: "this line is a fence of Markdown; remove it")
    }
}
