import Foundation
package import StrictYAML

/// The part of a manifest that judges a lab: cases, probes, stores and fidelity gates, with the files that they name.
///
/// The engine reads it from the working tree, and the gate from a commit, where no component can be decoded. So this type
/// knows no component's keys, and finds files by searching the values for paths.
package struct ManifestChecks: Sendable {
    /// The keys that affect the verdict of every case.
    private static let shared = [
        "base", "gitops", "probes", "settle", "baseline", "stores", "data", "logins",
    ]

    private let manifest: YAMLMapping
    private let files: NamedFiles

    /// Reads a manifest, and the files that its checks name.
    ///
    /// - Parameters:
    ///   - folder: The manifest's folder. Like all paths here, it is relative to the profile's files.
    ///   - paths: The profile's regular files.
    ///   - read: The text of one of them.
    package init(
        _ document: YAMLNode, in folder: String, among paths: [String], reading read: (String) -> String?
    )
        throws(YAMLError)
    {
        let manifest = try document.anyMapping()
        self.manifest = manifest
        files = NamedFiles(
            by: (Self.shared + ["drills", "gates"]).compactMap { manifest[$0] }, among: paths,
            faults: folder.isEmpty ? "faults" : "\(folder)/faults", reading: read)
    }

    /// All files that a case, a probe, a store or a fidelity gate names.
    package var namedFiles: Set<String> { files.all }

    /// SHA-256 of one case, the probes and the stores, and the files that these name; nil if there is no such case.
    ///
    /// Comments, layout, other cases and the plays do not change it.
    package func digest(drill: String, case name: String) -> String? {
        guard let one = node(drill: drill, case: name) else { return nil }
        let parts = [("case", one)] + Self.shared.compactMap { key in manifest[key].map { (key, $0) } }
        var digests = files.digests(namedBy: parts.map(\.1))
        // These keys begin with a slash, so they cannot collide with a file's path.
        for (key, node) in parts {
            digests["/\(key)"] = SourceDigest.of(content: Data(node.canonicalText.utf8))
        }
        if let reason = try? manifest["drills"]?.anyMapping()[drill]?.anyMapping()["skipRestart"] {
            digests["/skipRestart"] = SourceDigest.of(content: Data(reason.canonicalText.utf8))
        }
        return SourceDigest.of(digests)
    }

    /// SHA-256 of some values of the manifest, and the files that they name.
    package func digest(of nodes: [YAMLNode]) -> String {
        var digests = files.digests(namedBy: nodes)
        digests["/"] = SourceDigest.of(content: Data(nodes.map(\.canonicalText).joined(separator: "\n").utf8))
        return SourceDigest.of(digests)
    }

    /// Whether the gate `Parity` has a file of production's facts.
    package var namesProductionFacts: Bool {
        (try? manifest["gates"]?.anyMapping()["Parity"]?.anyMapping()["prod"]) != nil
    }

    /// Whether a case says that the lab recovers without the section.
    package func healsItself(drill: String, case name: String) -> Bool {
        (try? node(drill: drill, case: name)?.anyMapping()["healsItself"]) != nil
    }

    /// The entries of a drill and of one of its cases; nil if there is no such case.
    package func entries(drill: String, case name: String) -> (drill: YAMLMapping, case: YAMLMapping)? {
        guard let outer = try? manifest["drills"]?.anyMapping()[drill]?.anyMapping(),
            let inner = try? node(drill: drill, case: name)?.anyMapping()
        else { return nil }
        return (outer, inner)
    }

    private func node(drill: String, case name: String) -> YAMLNode? {
        let cases = try? manifest["drills"]?.anyMapping()[drill]?.anyMapping()["cases"]?.list()
        return cases?.first { (try? $0.anyMapping()["name"]?.string()) == name }
    }
}
