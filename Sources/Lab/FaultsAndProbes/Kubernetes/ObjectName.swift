import DrillManifest
import StrictYAML

/// An object of a cluster, written `NAMESPACE/NAME`; the name of a pod may be its workload's, such as `deployment/web`.
package struct ObjectName: Sendable, CustomStringConvertible {
    let namespace: String
    let name: String

    init(_ text: String) {
        namespace = String(text.prefix { $0 != "/" })
        name = String(text.dropFirst(namespace.count + 1))
    }

    init(_ node: YAMLNode) throws {
        self.init(try node.string(matching: /[a-z0-9-]+\/(?:[a-z]+\/)?[a-z0-9.-]+/, "NAMESPACE/NAME"))
    }

    package var description: String { "\(namespace)/\(name)" }
    /// The start of a `kubectl` command in the object's namespace.
    var kubectl: String { "kubectl --namespace=\(namespace)" }
}
