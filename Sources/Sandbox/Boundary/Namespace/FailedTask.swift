import Foundation

/// Why a run of `ansible-playbook` failed, which its last line does not say: that is some host's line of the recap.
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
        let message = message(in: lines[index]).prefix(300)
        return "the task \"\(task ?? "")\" failed on \(host)\(message.isEmpty ? "" : ": \(message)")"
    }

    /// What a result in one line of JSON gives as its cause; a command's own error says more than Ansible's `msg`.
    private static func message(in line: Substring) -> String {
        guard let start = line.firstRange(of: "=> {"),
            let result = try? JSONSerialization.jsonObject(
                with: Data(line[start.lowerBound...].dropFirst(3).utf8))
                as? [String: Any]
        else { return "" }
        return ["stderr", "msg"].lazy.compactMap { (result[$0] as? String).flatMap(LastWords.of) }.first ?? ""
    }
}
