import Runbooks

/// The rule of `shell: strict` that has stopped a step, or kept it in a loop, where a terminal would have gone on.
package enum Strictness: Sendable, Equatable {
    /// The last command of the pipeline on this line has succeeded.
    case pipefail(line: Int)
    case unsetVariable
    case leftProcesses
    /// A command that only shows something has answered with a status other than 0, and without an error.
    case statusOfDisplay

    /// Nil if the step would have stopped in a terminal too, or if a person would have seen an error there.
    init?(of block: Block, _ result: ShellStepResult, said: String, failedAt line: Int) {
        guard result.end != .cancelled else { return nil }
        let statement = Statement.all(in: block.script, firstLine: block.firstLine).first {
            $0.lines.contains(line)
        }
        let hasExited = result.end == .shellEnded
        if let piped = result.notes.pipedLine, statement?.lines.contains(piped) == true,
            !block.script.contains("pipefail")
        {
            self = .pipefail(line: piped)
        } else if !result.notes.left.isEmpty {
            self = .leftProcesses
        } else if hasExited, said.suffix(200).contains("unbound variable"),
            !block.script.contains(/set -\w*u/)
        {
            self = .unsetVariable
        } else if hasExited, statement?.onlyShows == true, said.allSatisfy(\.isWhitespace) {
            self = .statusOfDisplay
        } else {
            return nil
        }
    }

    package var words: String {
        let inTerminal =
            switch self {
            case .pipefail(let line): "the pipeline in line \(line) succeeds, since its last command does"
            case .unsetVariable: "the variable is empty"
            case .leftProcesses: "such processes may stay"
            case .statusOfDisplay: "that status stops nothing"
            }
        return "only the drill's strict shell has caused this: in a terminal, \(inTerminal)"
    }
}
