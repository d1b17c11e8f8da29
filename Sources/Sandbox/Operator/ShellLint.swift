import Foundation
package import Runbooks
import Subprocess

/// Has bash parse a runbook's steps, and ShellCheck look for variables that nothing sets; neither runs any of them.
package enum ShellLint {
    /// The longest script that ShellCheck gets, because its run time grows faster than the script's length.
    private static let mostLines = 1_000

    /// Adds syntax errors and unset variables to the findings, and says what could not be checked.
    ///
    /// - Parameters:
    ///   - variables: Those that the operator's shell starts with.
    ///   - shellCheck: The program's name on `PATH`.
    package static func check(
        _ sections: [SectionFinding], variables: Set<String>, shellCheck: String = "shellcheck"
    ) async throws -> (sections: [SectionFinding], notChecked: [String]) {
        let folder = FileManager.default.temporaryDirectory.appending(path: "runbook-check-\(UUID())").path
        try FileManager.default.createDirectory(
            atPath: folder, withIntermediateDirectories: false, attributes: [.posixPermissions: 0o700])
        defer { try? FileManager.default.removeItem(atPath: folder) }

        var sections = sections
        var notChecked = [String]()
        let blocks = sections.map(\.blockScripts)
        let errors = try await syntaxErrors(in: Set(blocks.joined().map(\.text)), folder: folder)
        for (index, scripts) in blocks.enumerated() {
            sections[index].add(
                scripts.compactMap { script in
                    errors[script.text].map { script.syntaxError($0.message, line: $0.line) }
                })
        }

        let shells = sections.map {
            $0.shellScripts { errors[$0.text] != nil }.filter { $0.text.utf8.contains(0x24) }
        }
        for (section, scripts) in zip(sections, shells)
        where scripts.contains(where: { $0.lineCount > mostLines }) {
            notChecked.append(
                "variables were not checked in \"\(section.title)\": it has more than \(mostLines) lines of commands"
            )
        }
        let texts = Set(shells.joined().filter { $0.lineCount <= mostLines }.map(\.text))
        guard let unset = try await unsetVariables(in: texts, folder: folder, shellCheck: shellCheck) else {
            return (
                sections,
                ["variables were not checked: ShellCheck is missing; `apt-get install shellcheck` adds it"]
            )
        }
        for (index, scripts) in shells.enumerated() {
            let section = sections[index]
            sections[index].add(
                scripts.flatMap { script in
                    unset[script.text, default: []]
                        .filter {
                            !section.hasValue(for: $0.name)
                                && (script.isOnMachine || !variables.contains($0.name))
                        }
                        .map { script.unset($0.name, line: $0.line) }
                })
        }
        return (sections, notChecked)
    }

    private static func syntaxErrors(in texts: Set<String>, folder: String) async throws -> [String:
        BashComplaint]
    {
        let texts = Array(texts)
        try write(texts, to: folder, prefix: "block")
        // extglob is on in an interactive bash of Debian, and may be switched on by an earlier step.
        let loop =
            #"for ((n = 0; n < $1; n++)); do bash --norc -O extglob -n "$0/block$n" 2>"$0/said$n"; done; :"#
        _ = try await run("bash", ["--norc", "-c", loop, folder, "\(texts.count)"])
        var errors: [String: BashComplaint] = [:]
        for (index, text) in texts.enumerated() {
            let said = String(
                decoding: try Data(contentsOf: URL(filePath: "\(folder)/said\(index)")), as: UTF8.self)
            errors[text] = BashComplaint.last(in: said, file: "block\(index)")
        }
        return errors
    }

    /// The variables that each script reads without setting them; nil if ShellCheck is not installed.
    private static func unsetVariables(
        in texts: Set<String>, folder: String, shellCheck: String
    ) async throws -> [String: [(name: String, line: Int)]]? {
        let path = ProcessInfo.processInfo.environment["PATH"] ?? ""
        let isInstalled = path.split(separator: ":").contains {
            FileManager.default.isExecutableFile(atPath: "\($0)/\(shellCheck)")
        }
        guard isInstalled else { return nil }
        let texts = Array(texts)
        try write(texts, to: folder, prefix: "shell")
        var unset: [String: [(name: String, line: Int)]] = [:]
        for first in stride(from: 0, to: texts.count, by: 200) {
            let files = (first..<min(first + 200, texts.count)).map { "\(folder)/shell\($0)" }
            let options = [
                "--norc", "--shell=bash", "--format=gcc", "--enable=check-unassigned-uppercase",
                "--include=SC2153,SC2154",
            ]
            // Its status is 1 when it has found something.
            let output = try await run(shellCheck, options + files, succeeding: [0, 1])
            for match in output.matches(
                of:
                    /\/shell(\d+):(\d+):\d+: \w+: (?:Possible misspelling: )?(\w+) (?:is referenced|may not be)/
            ) {
                guard let index = Int(match.1), let line = Int(match.2), texts.indices.contains(index) else {
                    continue
                }
                unset[texts[index], default: []].append((String(match.3), line))
            }
        }
        return unset
    }

    private static func write(_ texts: [String], to folder: String, prefix: String) throws {
        for (index, text) in texts.enumerated() {
            try Data(text.utf8).write(to: URL(filePath: "\(folder)/\(prefix)\(index)"))
        }
    }

    private static func run(_ program: String, _ arguments: [String], succeeding: [Int32] = [0]) async throws
        -> String
    {
        // Without the user's environment, in which BASH_ENV or SHELLCHECK_OPTS would change the answer.
        let path = ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin:/bin"
        let result = try await Subprocess.run(
            .name(program), arguments: Arguments(arguments),
            environment: .custom(["PATH": path, "LANG": "C.UTF-8"]),
            output: .string(limit: 1 << 28), error: .string(limit: 1 << 24))
        guard case .exited(let status) = result.terminationStatus, succeeding.contains(status) else {
            throw OperatorError(
                "\(program) could not check the steps (\(result.terminationStatus)): \("\(result.standardError)".suffix(300))"
            )
        }
        return result.standardOutput
    }
}
