import Basics
import Foundation

/// Finds why `ansible-playbook` failed; the last line of its output is only a host's line of the recap.
package enum FailedTask {
    /// The last task that failed, with its host and its message; nil unless the output ends with a recap after one.
    package static func of(_ output: String) -> String? {
        let lines = output.split(whereSeparator: \.isNewline).filter { !$0.allSatisfy(\.isWhitespace) }
        guard lines.last?.contains(/: ok=\d+ +changed=\d+/) == true,
            let index = lines.indices.last(where: {
                lines[$0].prefixMatch(of: /(fatal|failed): \[/) != nil && lines[$0 + 1] != "...ignoring"
            })
        else { return nil }
        let task = lines[..<index].reversed().lazy.compactMap {
            $0.prefixMatch(of: /(?:TASK|RUNNING HANDLER) \[(.*)\]/)?.1
        }.first
        let host = lines[index].drop { $0 != "[" }.dropFirst().prefix { $0 != "]" }
        let message = message(in: lines[index]).cleanPrefix(300)
        return "the task \"\(task ?? "")\" failed on \(host)\(message.isEmpty ? "" : ": \(message)")"
    }

    /// The cause in a task's one-line JSON result; a command's `stderr` is preferred, since it says more than `msg`.
    private static func message(in line: Substring) -> String {
        guard let start = line.firstRange(of: "=> {"),
            let result = try? JSONSerialization.jsonObject(
                with: Data(line[start.lowerBound...].dropFirst(3).utf8))
                as? [String: Any]
        else { return "" }
        return ["stderr", "msg"].lazy.compactMap { (result[$0] as? String).flatMap(LastWords.of) }.first ?? ""
    }
}
