import Foundation
import StrictYAML

/// The files of a profile that some values of its manifest name, directly or through a script.
///
/// A value that is a file's path names that file. A command or a script names the scripts that it mentions, and what it
/// mentions in `faults/`. Other files that it mentions, such as a play or a chart, are under test and left out.
struct NamedFiles: Sendable {
    private struct File {
        let sha256: String
        let mentions: Set<String>
    }

    /// Files with these endings are found by their names alone, since a command may have changed its folder, or call
    /// the copy that a play has installed.
    private static let scriptEndings = [".sh", ".bash", ".py", ".rb", ".pl", ".js"]

    /// A cache from a text to its words, each split at slashes.
    private static let known = Memo<[[Substring]]>()

    private var files: [String: File] = [:]
    /// The files that each value names directly, keyed by the value's text.
    private var named: [String: Set<String>] = [:]

    init(by nodes: [YAMLNode], among paths: [String], faults: String, reading read: (String) -> String?) {
        let known = Set(paths)
        let scripts = Dictionary(grouping: paths.filter { Self.scriptEndings.contains(where: $0.hasSuffix) })
        {
            $0.split(separator: "/").last ?? ""
        }
        func mentions(in text: String) -> Set<String> {
            var found: Set<String> = []
            for parts in Self.known(text, { Self.words(of: $0).map(Self.parts) }) {
                found.formUnion(parts.last.flatMap { scripts[$0] } ?? [])
                // A sandbox has the profile's files under another prefix, so try every suffix of the path.
                for path in parts.indices.map({ parts[$0...].joined(separator: "/") }) {
                    if path.hasPrefix("\(faults)/") {
                        found.formUnion(paths.filter { $0 == path || $0.hasPrefix("\(path)/") })
                    } else if known.contains(path), read(path)?.hasPrefix("#!") == true {
                        found.insert(path)
                    }
                }
            }
            return found
        }
        for value in Self.values(of: nodes) {
            let whole = Self.parts(of: value[...]).joined(separator: "/")
            named[value] = known.contains(whole) ? [whole] : mentions(in: value)
        }
        var waiting = Set(named.values.joined())
        while let path = waiting.popFirst() {
            let text = read(path) ?? ""
            let file = File(sha256: SourceDigest.of(content: Data(text.utf8)), mentions: mentions(in: text))
            files[path] = file
            waiting.formUnion(file.mentions.filter { files[$0] == nil })
        }
    }

    /// The paths of all files that were found.
    var all: Set<String> { Set(files.keys) }

    /// The SHA-256 of each file that some of the nodes name, by its path.
    func digests(namedBy nodes: [YAMLNode]) -> [String: String] {
        var digests: [String: String] = [:]
        var waiting = Self.values(of: nodes).flatMap { named[$0] ?? [] }
        while let path = waiting.popLast() {
            guard let file = files[path], digests.updateValue(file.sha256, forKey: path) == nil else {
                continue
            }
            waiting += file.mentions
        }
        return digests
    }

    private static func values(of nodes: [YAMLNode]) -> Set<String> {
        Set(nodes.flatMap(\.leaves).compactMap { try? $0.string() })
    }

    /// The words of a text that could be paths, ignoring comment lines.
    private static func words(of text: String) -> Set<Substring> {
        let lines = text.split(whereSeparator: \.isNewline).filter { $0.first { !$0.isWhitespace } != "#" }
        return Set(lines.flatMap { $0.split { !$0.isLetter && !$0.isNumber && !"/._-+@".contains($0) } })
    }

    private static func parts(of path: Substring) -> [Substring] {
        path.split(separator: "/").filter { $0 != "." }
    }
}
