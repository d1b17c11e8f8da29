package import Evidence
import Foundation

/// The objects and fields of Kubernetes that a lab accepts without doing what production would do.
package struct IgnoredFields: Codable, Sendable {
    /// The value of each field, by the object's `KIND NAMESPACE/NAME` and the field's path.
    package typealias Objects = [String: [String: String]]

    /// The patterns under `ignores` in `parity.yml`, by what they stand for, such as `network policies`.
    private let patterns: [String: [String]]

    package init(_ patterns: [String: [String]]) { self.patterns = patterns }

    /// Returns each object in which something has changed that the lab ignores, and that could take something away.
    package func changes(from old: Objects, to new: Objects) -> [Verdict.ChangeReport.UnappliedFile] {
        objects(with: .risky, from: old, to: new)
    }

    /// Returns each object in which something has changed that the lab ignores, but that takes nothing away.
    func harmlessChanges(from old: Objects, to new: Objects) -> [Verdict.ChangeReport.UnappliedFile] {
        objects(with: .harmless, from: old, to: new)
    }

    private func objects(with edit: Rule.Edit, from old: Objects, to new: Objects)
        -> [Verdict.ChangeReport.UnappliedFile]
    {
        let changed = Set(old.keys).union(new.keys).filter { old[$0] != new[$0] }
        return changed.sorted().compactMap { object in
            let subjects = patterns.keys.sorted().filter { subject in
                Rule(patterns[subject, default: []]).edit(of: object, from: old, to: new) == edit
            }
            guard !subjects.isEmpty else { return nil }
            return .init(object, because: "the lab ignores \(subjects.joined(separator: ", and "))")
        }
    }
}

/// The patterns for one subject.
private struct Rule {
    enum Edit { case harmless, risky }

    private let patterns: [Pattern]
    private let exceptions: [Pattern]

    init(_ texts: [String]) {
        patterns = texts.filter { !$0.hasPrefix("!") }.map { Pattern($0[...]) }
        exceptions = texts.filter { $0.hasPrefix("!") }.map { Pattern($0.dropFirst()) }
    }

    /// Returns nil if the change of an object touches nothing that these patterns name.
    func edit(of object: String, from old: IgnoredFields.Objects, to new: IgnoredFields.Objects) -> Edit? {
        let own = patterns.filter { $0.names(object) }
        let excepted = exceptions.filter { $0.names(object) }
        guard !own.isEmpty, !excepted.contains(where: { $0.field == nil }) else { return nil }
        let before = old[object]
        let edit = HarmlessEdit(object: object, old: old, new: new)
        if own.contains(where: { $0.field == nil }) {
            // A new version of a chart changes the labels of all its objects.
            guard before?.filter(Self.isNoMetadata) != new[object]?.filter(Self.isNoMetadata) else {
                return nil
            }
            return edit.sparesAll ? .harmless : .risky
        }
        guard let after = new[object] else { return nil }
        func isIgnored(_ field: String, by chosen: [Pattern]) -> Bool {
            let value = after[field] ?? before?[field] ?? ""
            return chosen.contains { $0.names(field, with: value) }
                && !excepted.contains { $0.names(field, with: value) }
        }
        let changed = Set(after.keys).union(edit.before.keys).filter { field in
            // Production already runs with this value, as when a new claim has the class of the others.
            var repeatsKnownValue: Bool { before == nil && old.values.contains { $0[field] == after[field] } }
            return before?[field] != after[field] && isIgnored(field, by: own) && !repeatsKnownValue
        }
        guard !changed.isEmpty else { return nil }
        // A field that a pattern names in full, such as the class of an Ingress, decides who acts on the object.
        let exact = own.filter { $0.field?.contains("*") == false }
        let deciding = Set(after.keys).union(changed).filter { isIgnored($0, by: exact) }
        let isHarmless = changed.allSatisfy {
            !deciding.contains($0) && edit.spares($0, isOfAnotherController: !deciding.isEmpty)
        }
        return isHarmless ? .harmless : .risky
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
