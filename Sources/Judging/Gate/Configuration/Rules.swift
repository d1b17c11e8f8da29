import Basics
import DrillManifest
import Runbooks
import StrictYAML

/// The contents of `.gate/rules.yml`, which assigns change classes to changed files.
struct Rules: Sendable {
    /// One rule; if several rules match a file, all of them apply.
    struct Rule: Sendable {
        /// The classes that a matching file touches; empty if the rule declares the file harmless.
        let classes: [ChangeClass]
        /// Whether a person must approve a change to a matching file, even if all drills pass.
        let needsApproval: Bool
        /// The glob patterns of the paths that the rule matches.
        let paths: [String]
        /// A regular expression that one of the changed lines must match; nil if the path is enough.
        let content: String?
        /// Whether ``content`` is searched in all lines of the old and the new file, and not only in the changed lines.
        let readsWholeFile: Bool
        /// A short explanation, which the gate prints beside each matching file.
        let why: String
        /// The rule's line in its file.
        let line: Int

        /// Whether the rule says `harmless: true`; every other rule has at least one class.
        var isHarmless: Bool { classes.isEmpty }

        init(_ node: YAMLNode) throws(YAMLError) {
            let fields = try node.mapping(keys: [
                "classes", "harmless", "decided", "paths", "content", "wholeFile", "why",
            ])
            let harmless = try fields["harmless"]?.bool() ?? false
            classes = try fields["classes"]?.changeClasses() ?? []
            needsApproval = try fields["decided"]?.bool() ?? false
            paths = try fields.require("paths").strings()
            content = try fields["content"]?.string()
            readsWholeFile = try fields["wholeFile"]?.bool() ?? false
            // The key `why` must be present, but its value may be empty.
            let hasWhyKey = try node.entries().contains { $0.key == "why" }
            guard hasWhyKey else { throw node.error("the key `why` is missing") }
            line = node.line
            why = try fields["why"]?.string() ?? ""
            try validate(node, contentNode: fields["content"], harmless: harmless)
        }

        private func validate(_ node: YAMLNode, contentNode: YAMLNode?, harmless: Bool) throws(YAMLError) {
            if paths.isEmpty { throw node.error("`paths` is empty; a rule needs at least one pattern") }
            let hasClassesApprovalOrContent = !classes.isEmpty || needsApproval || content != nil
            if harmless, hasClassesApprovalOrContent {
                throw node.error("a rule with `harmless: true` cannot have `classes`, `decided` or `content`")
            }
            if !harmless, classes.isEmpty { throw node.error("a rule needs `classes`, or `harmless: true`") }
            if readsWholeFile, content == nil { throw node.error("a rule with `wholeFile` needs `content`") }
            if let content, let contentNode, ContentSearch(content) == nil {
                throw contentNode.error("`\(content)` is not a valid regular expression")
            }
        }

        func matches(path: String) -> Bool { paths.contains { Glob.matches($0, path) } }
    }

    let rules: [Rule]

    init(_ node: YAMLNode) throws(YAMLError) {
        rules = try node.mapping(keys: ["rules"]).require("rules").list().map(Rule.init)
    }
}
