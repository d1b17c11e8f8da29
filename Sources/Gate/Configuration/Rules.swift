import Basics
import DrillManifest
import Runbooks
import StrictYAML

/// Which change classes a change touches: `.gate/rules.yml`.
struct Rules: Sendable {
    /// One rule; every rule that matches a file counts.
    struct Rule: Sendable {
        /// The classes of a file that matches; none for a harmless one.
        let classes: [ChangeClass]
        /// Whether a person must decide on a change to such a file, whatever the drills show.
        let needsDecision: Bool
        /// The paths, as patterns.
        let paths: [String]
        /// A regular expression that one of the changed lines must match; nil if the path is enough.
        let content: String?
        /// Whether any line of the file may match ``content``, before or after the change.
        let readsWholeFile: Bool
        /// Why, in a few words.
        let why: String

        init(_ node: YAMLNode) throws(YAMLError) {
            let fields = try node.mapping(keys: [
                "classes", "harmless", "decided", "paths", "content", "wholeFile", "why",
            ])
            let harmless = try fields["harmless"]?.bool() ?? false
            classes = try fields["classes"]?.changeClasses() ?? []
            needsDecision = try fields["decided"]?.bool() ?? false
            paths = try fields.require("paths").strings()
            content = try fields["content"]?.string()
            readsWholeFile = try fields["wholeFile"]?.bool() ?? false
            // The key must be there, but may be left empty.
            let hasWhy = try node.entries().contains { $0.key == "why" }
            why = try (hasWhy ? fields["why"] : fields.require("why"))?.string() ?? ""
            if paths.isEmpty { throw node.error("`paths` is empty; a rule needs at least one pattern") }
            if harmless, !classes.isEmpty || needsDecision || content != nil {
                throw node.error("a rule with `harmless: true` cannot have `classes`, `decided` or `content`")
            }
            if !harmless, classes.isEmpty { throw node.error("a rule needs `classes`, or `harmless: true`") }
            if readsWholeFile, content == nil { throw node.error("a rule with `wholeFile` needs `content`") }
            if let content, let place = fields["content"], expression == nil {
                throw place.error("`\(content)` is not a valid regular expression")
            }
        }

        /// ``content`` as a compiled expression; nil if there is none.
        ///
        /// `\b` is the ASCII word boundary: Unicode's does not end a word at the dot in `a.b`.
        var expression: Regex<AnyRegexOutput>? {
            guard let content, let expression = try? Regex(content) else { return nil }
            return expression.wordBoundaryKind(.simple)
        }

        func isAbout(_ path: String) -> Bool { paths.contains { Glob.matches($0, path) } }
    }

    let rules: [Rule]

    init(_ node: YAMLNode) throws(YAMLError) {
        rules = try node.mapping(keys: ["rules"]).require("rules").list().map(Rule.init)
    }
}
