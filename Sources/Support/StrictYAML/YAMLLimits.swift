import CYaml
import Foundation

/// The limits of a YAML file; `Sources/Python/gitops/limits.py` has the same for the files that Python reads.
///
/// A few aliases can make a small text stand for a document of any size, and a parser follows them as soon as it compares
/// two keys. So the limits are checked on libyaml's events, before any parser builds the document.
package enum YAMLLimits {
    package static let bytes = 16 << 20
    static let levels = 100
    static let valuesInDocument = 200_000
    /// How many values the aliases of one file may repeat.
    static let repeatedValues = 50_000
    fileprivate static let tooDeep = "this is nested deeper than the limit of \(levels) levels; flatten it"

    /// The first limit that a text passes, with the line; nil if there is none before its end or its first syntax error.
    package static func excess(in text: String, file: String) -> YAMLError? {
        excess(in: text, file: file) { _ in nil }
    }

    /// The same, or what `objection` says about one of libyaml's events if that comes first.
    static func excess(in text: String, file: String, or objection: (yaml_event_t) -> String?) -> YAMLError? {
        guard text.utf8.count <= bytes else { return tooLarge(file) }
        var parser = yaml_parser_t()
        yaml_parser_initialize(&parser)
        defer { yaml_parser_delete(&parser) }
        var text = text
        return text.withUTF8 { input in
            guard let start = input.baseAddress else { return nil }
            yaml_parser_set_input_string(&parser, start, input.count)
            var tally = Tally()
            var event = yaml_event_t()
            while yaml_parser_parse(&parser, &event) == 1, event.type != YAML_STREAM_END_EVENT {
                defer { yaml_event_delete(&event) }
                if let message = tally.add(event) ?? objection(event) {
                    return YAMLError(file: file, line: event.start_mark.line + 1, message: message)
                }
            }
            // libyaml has a limit of its own, which it may reach while it looks ahead.
            guard let problem = parser.problem, strstr(problem, "nesting") != nil else { return nil }
            return YAMLError(file: file, line: parser.problem_mark.line + 1, message: tooDeep)
        }
    }

    static func tooLarge(_ file: String) -> YAMLError {
        YAMLError(
            file: file, line: nil,
            message: "this file is larger than the limit of \(bytes >> 20) MB; split it")
    }
}

/// Counts what a file stands for once its aliases are expanded.
private struct Tally {
    private struct Size {
        var values = 1
        var bytes = 0
        var levels = 0
    }

    /// The document, and the lists and mappings in it that have not ended yet.
    private var open: [(anchor: String?, size: Size)] = []
    private var anchors: [String: Size] = [:]
    private var values = 0
    private var repeated = Size(values: 0)

    /// Counts one event, and returns the limit that it passes, in words.
    mutating func add(_ event: yaml_event_t) -> String? {
        switch event.type {
        case YAML_DOCUMENT_START_EVENT:
            open = [(nil, Size())]
            values = 0
            return nil
        case YAML_SEQUENCE_START_EVENT: return begin(anchor: event.data.sequence_start.anchor)
        case YAML_MAPPING_START_EVENT: return begin(anchor: event.data.mapping_start.anchor)
        case YAML_SEQUENCE_END_EVENT, YAML_MAPPING_END_EVENT:
            let (anchor, size) = open.removeLast()
            end(size, anchor: anchor)
            return nil
        case YAML_SCALAR_EVENT:
            let size = Size(bytes: event.data.scalar.length)
            end(size, anchor: Self.name(event.data.scalar.anchor))
            return count(size)
        case YAML_ALIAS_EVENT: return follow(Self.name(event.data.alias.anchor) ?? "")
        default: return nil
        }
    }

    private mutating func begin(anchor: UnsafeMutablePointer<UInt8>?) -> String? {
        let size = Size(levels: 1)
        defer { open.append((Self.name(anchor), size)) }
        return count(size)
    }

    private mutating func end(_ size: Size, anchor: String?) {
        if let anchor { anchors[anchor] = size }
        let parent = open.count - 1
        open[parent].size.values += size.values
        open[parent].size.bytes += size.bytes
        open[parent].size.levels = max(open[parent].size.levels, size.levels + 1)
    }

    private mutating func follow(_ alias: String) -> String? {
        guard !open.contains(where: { $0.anchor == alias }) else {
            return "the alias `*\(alias)` is inside its own anchor, so the value has no end; remove it"
        }
        let size = anchors[alias] ?? Size()
        end(size, anchor: nil)
        repeated.values += size.values
        repeated.bytes += size.bytes
        guard repeated.values <= YAMLLimits.repeatedValues, repeated.bytes <= YAMLLimits.bytes else {
            return "aliases repeat more than the limit of \(YAMLLimits.repeatedValues) values "
                + "or \(YAMLLimits.bytes >> 20) MB; use fewer of them"
        }
        return count(size)
    }

    private mutating func count(_ size: Size) -> String? {
        values += size.values
        if open.count - 1 + size.levels > YAMLLimits.levels {
            return YAMLLimits.tooDeep
        }
        guard values > YAMLLimits.valuesInDocument else { return nil }
        return "this document has more than the limit of \(YAMLLimits.valuesInDocument) values; split it"
    }

    private static func name(_ anchor: UnsafeMutablePointer<UInt8>?) -> String? {
        anchor.map { String(cString: $0) }
    }
}
