/// A mapping with known keys; any other key is an error that names the nearest valid one.
package struct YAMLMapping: Sendable {
    /// One key with its value.
    package struct Entry: Sendable {
        /// The key.
        package let key: String
        /// The key's line, counted from 1.
        package let line: Int
        /// The value.
        package let value: YAMLNode

        /// The key as a value of its own, to read it as a name or to report an error at it.
        package var keyNode: YAMLNode {
            YAMLNode(file: value.file, line: line, path: value.path, content: .scalar(key, isPlain: false))
        }
    }

    /// The mapping as a value, for errors about all of it.
    package let node: YAMLNode
    private let entries: [Entry]

    init(_ node: YAMLNode, keys: [String]) throws(YAMLError) {
        self.node = node
        entries = try node.entries()
        if let unknown = entries.first(where: { !keys.contains($0.key) }) {
            let place = node.path.isEmpty ? "" : " in \(node.path)"
            throw YAMLError(
                file: node.file, line: unknown.line,
                message:
                    "unknown key `\(unknown.key)`\(place); \(NearestName.hint(for: unknown.key, among: keys))"
            )
        }
    }

    /// The value of a key; nil if the key is absent or its value is null.
    package subscript(key: String) -> YAMLNode? {
        entries.first { $0.key == key && !$0.value.isNull }?.value
    }

    /// The value of a key that must be there.
    package func require(_ key: String) throws(YAMLError) -> YAMLNode {
        guard let value = self[key] else { throw node.error("the key `\(key)` is missing") }
        return value
    }

    /// The one of these keys that is there, with its value; none or several are an error.
    package func exactlyOne(of keys: [String]) throws(YAMLError) -> (key: String, value: YAMLNode) {
        let found = keys.compactMap { key in self[key].map { (key, $0) } }
        guard let only = found.first, found.count == 1 else {
            throw node.error("expected exactly one of the keys \(keys.joined(separator: ", "))")
        }
        return only
    }
}
