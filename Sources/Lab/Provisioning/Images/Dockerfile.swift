package import DrillManifest
import Foundation

/// The stages and instructions of a Dockerfile.
///
/// It rejects nothing, since the build reports what is wrong.
package struct Dockerfile: Sendable {
    /// A `FROM`, and the instructions up to the next one.
    package struct Stage: Sendable {
        package let instructions: [Instruction]

        /// The word after `AS`, in lowercase.
        var name: String? { instructions[0].arguments.dropFirst(2).first?.lowercased() }
    }

    /// The lines before the first stage, as they are written.
    let header: String
    package let stages: [Stage]
    /// The values of the variables that a `FROM` may use.
    private var variables: [String: String]

    /// - Parameter arguments: The values that the build gives to `ARG`.
    package init(_ text: String, arguments: [String: String] = [:]) {
        let lines = text.trimmingPrefix("\u{FEFF}").replacing("\r\n", with: "\n").components(
            separatedBy: "\n")
        let all = Instruction.all(in: lines)
        let starts = all.indices.filter { all[$0].keyword == "FROM" }
        stages = zip(starts, starts.dropFirst() + [all.count]).map {
            Stage(instructions: Array(all[$0..<$1]))
        }
        header = lines.prefix(starts.first.map { all[$0].line - 1 } ?? lines.count).joined(separator: "\n")
        variables = Self.platform
        for word in all.prefix(starts.first ?? 0).flatMap(\.arguments) {
            let name = String(word.prefix { $0 != "=" })
            let standard = name == word ? variables[name] : expanded(String(word.dropFirst(name.count + 1)))
            variables[name] = arguments[name] ?? standard
        }
    }

    /// The indices of the stages that a build of a target runs, in their order; the default target is the last stage.
    package func stages(for target: String? = nil) -> [Int] {
        guard let last = target.flatMap({ stage(named: $0, before: stages.count) }) ?? stages.indices.last
        else { return [] }
        var needed: Set = [last]
        for index in (0...last).reversed() where needed.contains(index) {
            needed.formUnion(inputs(of: index).compactMap { stage(named: $0, before: index) })
        }
        return needed.sorted()
    }

    /// The instructions that a build of a target runs.
    package func instructions(for target: String? = nil) -> [Instruction] {
        stages(for: target).flatMap { stages[$0].instructions }
    }

    /// The images that a build of the last stage pulls, as far as the file shows their names.
    package var images: [ImageName] {
        stages().flatMap { index in inputs(of: index).filter { stage(named: $0, before: index) == nil } }
            .filter { $0 != "scratch" && $0.contains(/^\w[^$]*$/) }.map { ImageName($0.lowercased()) }
    }

    /// The index of the earlier stage that has a name or a number.
    func stage(named name: String, before limit: Int) -> Int? {
        (0..<limit).last { stages[$0].name == name.lowercased() || "\($0)" == name }
    }

    /// The stages and images that a stage begins with, copies from or mounts.
    private func inputs(of index: Int) -> [String] {
        let all = stages[index].instructions
        let others = all.flatMap { [$0.flag("from")] + $0.mounts.map { $0["from"] } }.compactMap(\.self)
        return (all[0].arguments.prefix(1) + others).map(expanded)
    }

    /// Fills in `$A`, `${A}`, `${A:-B}` and `${A:+B}`.
    private func expanded(_ word: String) -> String {
        word.replacing(/\$(?:(\w+)|\{(\w+)(?::?([-+])([^{}]*))?\})/) { match in
            let value = variables[String(match.1 ?? match.2 ?? "")] ?? ""
            let other = expanded(String(match.4 ?? ""))
            if match.3 == "+" { return value.isEmpty ? "" : other }
            return value.isEmpty ? other : value
        }
    }

    private static var platform: [String: String] {
        #if arch(arm64)
            let processor = "arm64"
        #else
            let processor = "amd64"
        #endif
        let values = ["OS": "linux", "ARCH": processor, "PLATFORM": "linux/\(processor)"]
        return Dictionary(
            uniqueKeysWithValues: values.flatMap {
                [("BUILD\($0.key)", $0.value), ("TARGET\($0.key)", $0.value)]
            })
    }
}
