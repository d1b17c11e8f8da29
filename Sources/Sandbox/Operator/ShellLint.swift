import Basics
import Foundation
package import Runbooks
import Subprocess

/// Has bash parse a runbook's steps, and ShellCheck look for variables that nothing sets; neither runs any of them.
package enum ShellLint {
    /// The longest script that ShellCheck gets, because its run time grows faster than the script's length.
    private static let mostLines = 1_000
    /// How many lines of several scripts one run of ShellCheck gets.
    private static let linesInBatch = 200

    /// The processor time that a program gets for some lines; both take twice as long with each level of some nestings.
    private static func seconds(forLines lines: Int) -> Int { 2 + lines / 100 }

    private typealias Unset = [(name: String, line: Int)]

    /// Adds syntax errors and unset variables to the findings, and says what could not be checked.
    ///
    /// - Parameters:
    ///   - variables: Those that the operator's shell starts with.
    ///   - shellCheck: The program's name on `PATH`.
    package static func check(
        _ sections: [SectionFinding], variables: Set<String>, shellCheck: String = "shellcheck"
    ) async throws -> (sections: [SectionFinding], notChecked: [String]) {
        let temporary = try TemporaryFolder()
        defer { temporary.remove() }
        let folder = temporary.path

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
        guard isInstalled(shellCheck) else {
            return (
                sections,
                ["variables were not checked: ShellCheck is missing; `apt-get install shellcheck` adds it"]
            )
        }
        let short = shells.joined().filter { $0.lineCount <= mostLines }
        var unset: [String: Unset] = [:]
        for batch in batches(of: short) {
            unset.merge(try await unsetVariables(in: batch, folder: folder, shellCheck: shellCheck)) { $1 }
        }
        for (index, scripts) in shells.enumerated() {
            let section = sections[index]
            if let lines = scripts.first(where: { unset[$0.text] == nil })?.lineCount {
                let reason =
                    lines > mostLines
                    ? "it has more than the limit of \(mostLines) lines of commands"
                    : "ShellCheck needs more than the limit of \(seconds(forLines: lines)) s or 1 GB for it"
                notChecked.append(
                    "\(section.file):\(section.line): variables were not checked in \"\(section.title)\": \(reason)"
                )
            }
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
        let loop = #"""
            folder=$1 n=0
            for seconds in $(<"$folder/seconds"); do
                (restrict "$seconds"; exec bash --norc -O extglob -n "$folder/block$n") 2>"$folder/said$n"
                (($? < 128)) ||
                    echo "$folder/block$n: line 1: it is nested too deeply for the limit of $seconds s" >"$folder/said$n"
                n=$((n + 1))
            done
            """#
        let limits = texts.map { "\(seconds(forLines: $0.utf8.count { $0 == 0x0A }))\n" }
        try Data(limits.joined().utf8).write(to: URL(filePath: "\(folder)/seconds"))
        _ = try await run("bash", script: loop, [folder])
        var errors: [String: BashComplaint] = [:]
        for (index, text) in texts.enumerated() {
            let said = String(
                decoding: try Data(contentsOf: URL(filePath: "\(folder)/said\(index)")), as: UTF8.self)
            errors[text] = BashComplaint.last(in: said, file: "block\(index)")
        }
        return errors
    }

    private static func isInstalled(_ program: String) -> Bool {
        (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":").contains {
            FileManager.default.isExecutableFile(atPath: "\($0)/\(program)")
        }
    }

    /// The different scripts in groups, since a start of ShellCheck takes longer than a short script.
    private static func batches(of scripts: [LintScript]) -> [[LintScript]] {
        var batches: [[LintScript]] = []
        var seen: Set<String> = []
        var lines = linesInBatch
        for script in scripts where seen.insert(script.text).inserted {
            if lines + script.lineCount > linesInBatch {
                batches.append([])
                lines = 0
            }
            batches[batches.count - 1].append(script)
            lines += script.lineCount
        }
        return batches
    }

    /// The variables that each script reads without setting them, by its text; a script that is past a limit is left out.
    private static func unsetVariables(in scripts: [LintScript], folder: String, shellCheck: String)
        async throws
        -> [String: Unset]
    {
        let texts = scripts.map(\.text)
        try write(texts, to: folder, prefix: "shell")
        let command = [
            "\(seconds(forLines: scripts.map(\.lineCount).reduce(0, +)))", shellCheck, "--norc",
            "--shell=bash",
            "--format=gcc", "--enable=check-unassigned-uppercase", "--include=SC2153,SC2154",
        ]
        let files = texts.indices.map { "\(folder)/shell\($0)" }
        guard
            let output = try await run(shellCheck, script: #"restrict "$1"; exec "${@:2}""#, command + files)
        else {
            var unset: [String: Unset] = [:]
            for script in scripts where scripts.count > 1 {
                unset.merge(try await unsetVariables(in: [script], folder: folder, shellCheck: shellCheck)) {
                    $1
                }
            }
            return unset
        }
        var unset = Dictionary(uniqueKeysWithValues: texts.map { ($0, Unset()) })
        for match in output.matches(
            of: /\/shell(\d+):(\d+):\d+: \w+: (?:Possible misspelling: )?(\w+) (?:is referenced|may not be)/
        ) {
            guard let index = Int(match.1), let line = Int(match.2), texts.indices.contains(index) else {
                continue
            }
            unset[texts[index], default: []].append((String(match.3), line))
        }
        return unset
    }

    private static func write(_ texts: [String], to folder: String, prefix: String) throws {
        for (index, text) in texts.enumerated() {
            try Data(text.utf8).write(to: URL(filePath: "\(folder)/\(prefix)\(index)"))
        }
    }

    /// What a script prints that runs a program after `restrict SECONDS`; nil if the program has reached a limit.
    private static func run(_ program: String, script: String, _ arguments: [String]) async throws -> String?
    {
        // Processor time, so that a busy host makes no difference. `ulimit` fails if the limit is lower already.
        let restrict = #"restrict() { ulimit -c 0; ulimit -t "$1"; ulimit -d 1048576; } 2>/dev/null"#
        // Without the user's environment, in which BASH_ENV or SHELLCHECK_OPTS would change the answer.
        let path = ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin:/bin"
        let result = try await Subprocess.run(
            .name("bash"),
            arguments: Arguments(["--norc", "-c", "\(restrict)\n\(script)", program] + arguments),
            environment: .custom(["PATH": path, "LANG": "C.UTF-8"]),
            output: .string(limit: 1 << 28), error: .string(limit: 1 << 24))
        switch result.terminationStatus {
        // ShellCheck's status is 1 when it has found something, and 251 when it lacks memory.
        case .exited(0), .exited(1): return result.standardOutput
        case .signaled(SIGKILL), .signaled(SIGXCPU), .signaled(SIGABRT), .exited(251): return nil
        default:
            throw OperatorError(
                "\(program) could not check the steps (\(result.terminationStatus)): \("\(result.standardError)".suffix(300))"
            )
        }
    }
}
