/// Steps as text for a real shell's parser, with a plain word in the place of each placeholder.
package struct LintScript: Sendable, Hashable {
    package private(set) var text = ""
    /// The runbook's line number for each line of ``text``.
    private var origins: [Int] = []
    /// Whether the script uses `source`, `.` or `eval`, which may set variables that the check cannot see.
    private var sourcesFiles = false
    /// Whether it is typed on a machine, which has none of the operator's variables.
    package let isOnMachine: Bool

    init(_ blocks: [Block], isOnMachine: Bool = false) {
        self.isOnMachine = isOnMachine
        for block in blocks {
            var bytes = Array(block.script.utf8)
            for range in PlaceholderScan(block.script).found.map(\.range) + StandIn.ranges(in: bytes) {
                bytes.replaceSubrange(range, with: repeatElement(UInt8(ascii: "x"), count: range.count))
            }
            let lines = String(decoding: bytes.last == 0x0A ? bytes.dropLast() : bytes, as: UTF8.self).lines
            text += lines.map { $0 + "\n" }.joined()
            origins += lines.indices.map { block.firstLine + $0 }
            sourcesFiles =
                sourcesFiles || !ShellScript(block.script).programs.isDisjoint(with: ["source", ".", "eval"])
        }
    }

    package var lineCount: Int { origins.count }

    /// The finding for bash's complaint about a line of ``text``, counted from 1.
    package func syntaxError(_ complaint: String, line: Int) -> RunbookFinding {
        // For an error at the end of the text, bash names a line past the end.
        let origin = line > origins.count ? origins.first ?? 1 : self.origin(of: line)
        return RunbookFinding(
            .undrillable, .syntax, line: origin,
            "bash cannot parse the block: \(complaint); fix it, or set `run: never`",
            suggest: .rule(.block, line: origin, "run: never"))
    }

    /// The finding for a variable that is never set but is read in a line of ``text``, counted from 1.
    package func unset(_ name: String, line: Int) -> RunbookFinding {
        let place = isOnMachine ? "this login" : "the section"
        return RunbookFinding(
            sourcesFiles ? .note : .undrillable, .unsetVariable, line: origin(of: line),
            "$\(name) is never set in "
                + "\(place)\(sourcesFiles ? ", unless by a file that it reads" : ""), and no shell profile "
                + "is read, so it is empty or fails under `set -u`; give it a value under `values`",
            suggest: .entry(of: "values", key: "${\(name)}", value: "VALUE"))
    }

    private func origin(of line: Int) -> Int {
        origins.dropFirst(max(0, line - 1)).first ?? origins.last ?? 1
    }
}

extension SectionFinding {
    /// Each block by itself, as bash parses it before it runs.
    package var blockScripts: [LintScript] { steps.compactMap(\.block).map { LintScript([$0]) } }

    /// One script for each shell of each case, without the blocks for which `isBroken` is true.
    package func shellScripts(without isBroken: (LintScript) -> Bool) -> [LintScript] {
        runs.flatMap { steps in
            var shells: [[Login]: [Block]] = [:]
            for step in steps {
                guard let block = step.block, !isBroken(LintScript([block])) else { continue }
                if shells[step.logins] == nil { shells[[], default: []] += step.logins.compactMap(\.block) }
                shells[step.logins, default: []].append(block)
            }
            return shells.filter { !$0.value.isEmpty }.map {
                LintScript($0.value, isOnMachine: !$0.key.isEmpty)
            }
        }
    }

    /// Whether the settings give a variable its value.
    package func hasValue(for variable: String) -> Bool { variables.contains(variable) }
}
