import Foundation

/// The name of a container image.
///
/// Without a tag, it stands for all tags of its repository.
package struct ImageName: Sendable, Hashable, CustomStringConvertible {
    /// As containerd spells it, such as `docker.io/library/redis`.
    package let repository: String
    package let tag: String?

    /// A digest after the name is left out.
    package init(_ written: String) {
        var parts = written.prefix { $0 != "@" }.split(separator: "/").map(String.init)
        let last = (parts.popLast() ?? "").split(separator: ":", maxSplits: 1).map(String.init)
        if parts.first?.contains(/[.:]|^localhost$/) != true { parts.insert("docker.io", at: 0) }
        if parts == ["docker.io"] { parts.append("library") }
        repository = (parts + last.prefix(1)).joined(separator: "/")
        tag = last.dropFirst().first
    }

    /// The registry's host, with its port if it has one.
    package var registry: String { String(repository.prefix { $0 != "/" }) }

    package var description: String { tag.map { "\(repository):\($0)" } ?? repository }

    package func covers(_ other: ImageName) -> Bool {
        repository == other.repository && (tag == nil || tag == other.tag)
    }
}
