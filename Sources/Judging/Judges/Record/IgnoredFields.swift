package import Evidence
import Foundation

/// The objects and fields of Kubernetes that a lab accepts without doing what production would do.
package struct IgnoredFields: Codable, Sendable {
    /// The value of each field, by the object's `KIND NAMESPACE/NAME` and the field's path.
    package typealias Objects = [String: [String: String]]

    /// The patterns under `ignores` in `parity.yml`, by what they stand for, such as `network policies`.
    private let patterns: [String: [String]]

    package init(_ patterns: [String: [String]]) { self.patterns = patterns }

    /// Returns each object in which something has changed that the lab ignores.
    package func changes(from old: Objects, to new: Objects) -> [Verdict.ChangeReport.UnappliedFile] {
        let changed = Set(old.keys).union(new.keys).filter { old[$0] != new[$0] }
        return changed.sorted().compactMap { object in
            let subjects = patterns.keys.sorted().filter { subject in
                Rule(patterns[subject, default: []]).applies(to: object, from: old, to: new)
            }
            guard !subjects.isEmpty else { return nil }
            return .init(object, because: "the lab ignores \(subjects.joined(separator: ", and "))")
        }
    }
}

/// The patterns for one subject.
private struct Rule {
    private let patterns: [Pattern]
    private let exceptions: [Pattern]

    init(_ texts: [String]) {
        patterns = texts.filter { !$0.hasPrefix("!") }.map { Pattern($0[...]) }
        exceptions = texts.filter { $0.hasPrefix("!") }.map { Pattern($0.dropFirst()) }
    }

    func applies(to object: String, from old: IgnoredFields.Objects, to new: IgnoredFields.Objects) -> Bool {
        let own = patterns.filter { $0.names(object) }
        let excepted = exceptions.filter { $0.names(object) }
        guard !own.isEmpty, !excepted.contains(where: { $0.field == nil }) else { return false }
        let before = old[object]
        let after = new[object]
        if own.contains(where: { $0.field == nil }) {
            // A new version of a chart changes the labels of all its objects.
            return before?.filter(Self.isNoMetadata) != after?.filter(Self.isNoMetadata)
        }
        guard let after else { return false }
        let fields = Set(after.keys).union((before ?? [:]).keys).filter { before?[$0] != after[$0] }
        return fields.contains { field in
            let value = after[field] ?? before?[field] ?? ""
            guard own.contains(where: { $0.names(field, with: value) }) else { return false }
            if excepted.contains(where: { $0.names(field, with: value) }) { return false }
            // Production already runs with this value, as when a new claim has the class of the others.
            let repeatsKnownValue = before == nil && old.values.contains { $0[field] == value }
            return !repeatsKnownValue
        }
    }

    private static func isNoMetadata(path: String, value: String) -> Bool { !path.hasPrefix("metadata.") }
}

/// `KIND`, `KIND/NAME`, `KIND FIELD` or `KIND FIELD=VALUE`, where `*` is any text.
private struct Pattern {
    private let object: String
    let field: String?

    init(_ text: Substring) {
        let words = text.split(separator: " ", maxSplits: 1).map(String.init)
        object = words.first ?? ""
        field = words.dropFirst().first
    }

    func names(_ label: String) -> Bool {
        let words = label.split { $0 == " " || $0 == "/" }
        let kind = String(words.first ?? "")
        return Self.matches(object, object.contains("/") ? "\(kind)/\(words.last ?? "")" : kind)
    }

    func names(_ path: String, with value: String) -> Bool {
        guard let field else { return false }
        return Self.matches(field, field.contains("=") ? "\(path)=\(value)" : path)
    }

    private static func matches(_ pattern: String, _ text: String) -> Bool { fnmatch(pattern, text, 0) == 0 }
}
