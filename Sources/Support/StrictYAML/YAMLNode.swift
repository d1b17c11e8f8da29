import Yams

/// A value in a YAML file that knows its place, and is read only as the type that it has.
///
/// Anchors, aliases and merge keys are resolved. Every accessor throws a ``YAMLError`` with file and line.
package struct YAMLNode: Sendable {
    enum Content: Sendable {
        /// `isPlain` is false for quoted text, which is never a number, a boolean or null.
        case scalar(String, isPlain: Bool)
        case list([YAMLNode])
        case mapping([YAMLMapping.Entry])
    }

    /// The file, as it was named to the reader.
    package let file: String
    /// The line on which the value begins, counted from 1.
    package let line: Int
    /// The keys that lead to it, such as `machines.db.memory`; empty for the document itself.
    package let path: String
    let content: Content

    /// How much of a path is kept, since every value has a copy of it.
    private static let longestPath = 300

    /// Reads a file; `name` is what errors call it, by default its path.
    package init(contentsOf path: String, name: String? = nil, isForeign: Bool = false) throws(YAMLError) {
        let file = try TextFile(path, name: name)
        try self.init(parsing: file.text(), file: file.name, isForeign: isForeign)
    }

    /// Parses one document; an empty one is null.
    ///
    /// - Parameter isForeign: Whether it is written for another program, which may know tags such as `!vault`.
    package init(parsing text: String, file: String, isForeign: Bool = false) throws(YAMLError) {
        let root = try YAMLSyntax(text, file: file).document(isForeign: isForeign)
        try self.init(root ?? Node(""), file: file, path: "", near: 1)
    }

    init(file: String, line: Int, path: String, content: Content) {
        self.file = file
        self.line = line
        self.path = path
        self.content = content
    }

    private init(_ node: Node, file: String, path: String, near: Int) throws(YAMLError) {
        let line = node.mark?.line ?? near
        let content: Content
        switch node {
        case .scalar(let scalar):
            content = .scalar(scalar.string, isPlain: scalar.style == .plain || scalar.style == .any)
        case .sequence(let items):
            var list: [YAMLNode] = []
            for item in items {
                list.append(try YAMLNode(item, file: file, path: path, near: line))
            }
            content = .list(list)
        case .mapping(let pairs):
            var own: [YAMLMapping.Entry] = []
            var merged: [YAMLMapping.Entry] = []
            for (key, value) in pairs {
                let keyLine = key.mark?.line ?? line
                guard let name = key.scalar?.string else {
                    throw YAMLError(file: file, line: keyLine, message: "a key must be text")
                }
                var below = name == "<<" ? path : path.isEmpty ? name : "\(path).\(name)"
                if below.utf8.count > Self.longestPath { below = String(below.prefix(Self.longestPath)) }
                let child = try YAMLNode(value, file: file, path: below, near: keyLine)
                if name == "<<" {
                    for source in child.oneOrMany() { merged += try source.entries() }
                } else {
                    own.append(.init(key: name, line: keyLine, value: child))
                }
            }
            var taken = Set(merged.isEmpty ? [] : own.map(\.key))
            content = .mapping(own + merged.filter { taken.insert($0.key).inserted })
        case .alias:
            throw YAMLError(file: file, line: line, message: "this alias has no anchor before it")
        }
        self.init(file: file, line: line, path: path, content: content)
    }

    /// An error at this value, which names the keys that lead to it.
    package func error(_ message: String) -> YAMLError {
        var message = path.isEmpty ? message : "\(path): \(message)"
        // Without this hint, the message would show a value that looks right.
        if case .scalar(let text, _) = content, let scalar = text.invisibleCharacters.first {
            message += " (it has a \(scalar.spelledOut))"
        }
        return YAMLError(file: file, line: line, message: message)
    }
}
