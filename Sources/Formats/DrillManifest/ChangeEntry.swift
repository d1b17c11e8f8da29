import Basics
import Runbooks
package import StrictYAML

extension ProfileManifest {
    /// How an edit of certain files of the profile is applied to production (docs/reference/changes.md).
    package struct ChangeEntry: Sendable {
        /// A harmless edit, which `drillctl bench` times.
        package struct Example: Sendable {
            /// The file, relative to the profile's files.
            package let file: String
            /// The line that is appended to it.
            package let append: String
        }

        /// How long a store may go without acknowledging a write, unless an entry says otherwise.
        package static let usualOutage = Duration.seconds(30)

        /// What is done, in a few words.
        package let name: String
        /// The steps that apply the edit, written like those under `provision`.
        package let apply: [YAMLNode]
        /// The probes that show soonest whether the edit did harm.
        package let probes: [String]
        /// The command that prints the log lines which explain a failure.
        package let logs: YAMLNode?
        /// How long a store may go without acknowledging a write while the edit is applied.
        package let outage: Duration
        /// An edit to time.
        package let example: Example?
        private let paths: [String]

        init(_ node: YAMLNode, probes known: [String], files: ProfileFiles) throws {
            let keys = try node.mapping(keys: [
                "name", "paths", "apply", "probes", "logs", "outage", "example",
            ])
            name = try keys.require("name").string()
            paths = try keys.require("paths").oneOrMany().map { try $0.string() }
            apply = try keys.require("apply").oneOrMany()
            probes = try keys["probes"]?.oneOrMany().map { try $0.choice("probe", among: known) } ?? known
            for (key, isEmpty) in ["paths": paths.isEmpty, "apply": apply.isEmpty, "probes": probes.isEmpty]
            where isEmpty {
                throw try keys.require(key).error("name at least one")
            }
            logs = keys["logs"]
            outage = try keys["outage"]?.duration() ?? Self.usualOutage
            example = try keys["example"].map { node in
                let keys = try node.mapping(keys: ["file", "append"])
                return try Example(
                    file: files.path(keys.require("file")), append: keys.require("append").string())
            }
        }

        /// Whether one of the entry's `paths` matches a path that is relative to the profile's files.
        package func covers(_ path: String) -> Bool { paths.contains { Glob.matches($0, path) } }
    }
}
