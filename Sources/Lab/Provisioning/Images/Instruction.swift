import Basics
import Foundation

extension Dockerfile {
    /// One instruction, with the lines that continue it and its here-documents.
    package struct Instruction: Sendable {
        /// The number of its first line.
        let line: Int
        /// All its lines, as they are written.
        let written: String
        /// In uppercase.
        package let keyword: String
        /// The words such as `--from=build`, as they are written.
        let flags: [String]
        /// What follows the flags, on one line.
        let command: String
        /// The lines of its here-documents, with those that end them.
        let documents: [String]

        /// The words after the flags, without their quotes.
        var arguments: [String] {
            (try? JSONDecoder().decode([String].self, from: Data(command.utf8)))
                ?? Self.words(in: command).map(Self.unquoted)
        }

        /// The command and its here-documents.
        package var script: String { ([command] + documents).joined(separator: "\n") }

        var mounts: [MountFlag] { flags.compactMap(MountFlag.init) }

        /// The paths and patterns that it reads from the context; the empty path is the whole context.
        package var sources: [String] {
            let copies = ["COPY", "ADD"].contains(keyword) && flag("from") == nil
            let copied = copies ? arguments.dropLast().filter { !$0.contains(/^<<|:\/\/|^git@/) } : []
            return copied.map(Self.normalized) + mounts.compactMap(\.pathInContext)
        }

        /// The instruction on one line, for messages.
        var summary: String {
            ([keyword, command] + documents.prefix(1)).flatMap { $0.split(whereSeparator: \.isWhitespace) }
                .joined(separator: " ").shortened(to: 80)
        }

        func flag(_ name: String) -> String? {
            flags.map(Self.unquoted).last { $0.hasPrefix("--\(name)=") }.map {
                String($0.dropFirst("--\(name)=".count))
            }
        }

        func written(withFlags others: [String]) -> String {
            guard others != flags else { return written }
            return ([([keyword] + others + [command]).joined(separator: " ")] + documents).joined(
                separator: "\n")
        }

        static func all(in lines: [String]) -> [Instruction] {
            let directives = lines.prefix { $0.contains(/^\s*#\s*\w+\s*=/) }
            let escape: Character = directives.contains { $0.contains(/(?i)#\s*escape\s*=\s*`/) } ? "`" : "\\"
            var all: [Instruction] = []
            var rest = lines[...]
            while let first = rest.firstIndex(where: { !isSkipped($0) }) {
                rest = rest[first...]
                all.append(Instruction(taking: &rest, escape: escape))
            }
            return all
        }

        private init(taking lines: inout ArraySlice<String>, escape: Character) {
            let all = lines
            var joined = ""
            while let next = lines.popFirst() {
                guard !Self.isSkipped(next) else { continue }
                guard let end = next.lastIndex(where: { !$0.isWhitespace }), next[end] == escape else {
                    joined += next
                    break
                }
                joined += next[..<end]
            }
            let words = Self.words(in: joined)
            let leading = words.dropFirst().prefix { $0.hasPrefix("--") }
            line = all.startIndex + 1
            keyword = words.first?.uppercased() ?? ""
            flags = leading.map(String.init)
            command = words.dropFirst(leading.count + 1).first.map { String(joined[$0.startIndex...]) } ?? ""
            documents =
                ["RUN", "COPY", "ADD", "ONBUILD"].contains(keyword)
                ? words.flatMap { Self.document(after: $0, taking: &lines) } : []
            written = all.prefix(all.count - lines.count).joined(separator: "\n")
        }

        /// The lines of the here-document that a word begins; none for any other word.
        private static func document(after word: Substring, taking lines: inout ArraySlice<String>)
            -> [String]
        {
            guard word.contains("<<"), let start = word.wholeMatch(of: /\d*<<(-?)([^<]+)/) else { return [] }
            let name = unquoted(start.2)
            let end = lines.firstIndex { $0.drop { $0 == "\t" && start.1 == "-" } == name }
            guard let end else { return [] }
            defer { lines = lines[(end + 1)...] }
            return Array(lines[...end])
        }

        private static func isSkipped(_ line: String) -> Bool {
            (line.first { !$0.isWhitespace } ?? "#") == "#"
        }

        private static func words(in text: String) -> [Substring] {
            text.matches(of: /(?:\\.|"(?:\\.|[^"\\])*"|'[^']*'|\S)+/).map(\.0)
        }

        fileprivate static func unquoted(_ word: some StringProtocol) -> String {
            String(word.filter { $0 != "\"" && $0 != "'" })
        }

        fileprivate static func normalized(_ path: String) -> String {
            path.split(separator: "/").filter { $0 != "." }.joined(separator: "/")
        }
    }

    /// A flag `--mount` of `RUN`.
    struct MountFlag {
        private let fields: [String]

        init?(_ flag: String) {
            guard flag.hasPrefix("--mount=") else { return nil }
            fields = Instruction.unquoted(flag.dropFirst("--mount=".count)).components(separatedBy: ",")
        }

        /// The value of a field; `true` if it has only a name.
        subscript(name: String) -> String? {
            fields.last { Self.name(of: $0) == name }.map {
                $0.contains("=") ? String($0.dropFirst(name.count + 1)) : "true"
            }
        }

        var type: String { self["type"]?.lowercased() ?? "bind" }

        var isOfSecret: Bool { ["secret", "ssh"].contains(type) }

        /// What it shows of the context; nil if it shows something else.
        var pathInContext: String? {
            guard type == "bind", self["from"] == nil else { return nil }
            return Instruction.normalized(self["source"] ?? self["src"] ?? "")
        }

        /// The same flag, with its files taken from an image.
        func written(from image: String) -> String {
            let others = fields.filter { !["type", "from"].contains(Self.name(of: $0)) }
            return "--mount=\"\((["type=\(type)", "from=\(image)"] + others).joined(separator: ","))\""
        }

        private static func name(of field: String) -> String { field.prefix { $0 != "=" }.lowercased() }
    }
}
