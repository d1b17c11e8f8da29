/// The HTTP requests with which a section checks its own work, and which may raise a counter in the app.
extension Section {
    package struct Request: Sendable {
        /// Its file and line.
        package let place: String
        /// A section with only this request, whose source says just what runs where; nil unless it is a plain GET.
        package let alone: Section?
    }

    /// Each command that runs `curl` or `wget`, also through `ssh`, `sudo` and their like.
    package var requests: [Request] {
        steps.flatMap { step -> [Request] in
            guard let block = step.block, step.input == nil else { return [] }
            let script = ShellScript(block.script)
            return script.commands.compactMap { command in
                let calls = Call.all(in: command)
                guard calls.contains(where: { ["curl", "wget"].contains($0.name) }) else { return nil }
                let text = script.text(command.range)
                // A variable may come from an earlier command, and a person may do more than type.
                let isPlain =
                    step.role == .agent && !command.hasInput && !text.contains(where: "$`".contains)
                    && command.redirections.allSatisfy { $0.text == "/dev/null" }
                    && calls.allSatisfy { $0.isWrapper || $0.isWgetThatReads || ReadOnlyCommands.reads($0) }
                return Request(
                    place: "\(file):\(block.firstLine + script.line(at: command.range.lowerBound))",
                    alone: isPlain ? only(text, of: step) : nil)
            }
        }
    }

    private func only(_ command: String, of step: Step) -> Section {
        copy(
            source:
                "\(step.logins.place): \(command) \(context.values.filter { command.has($0.key) }.map(\.source))",
            steps: [step.replacing(script: command + "\n")], subsections: [], problems: [])
    }
}

extension Call {
    /// Whether it is a `wget` that sends no data, and keeps no file.
    fileprivate var isWgetThatReads: Bool {
        let line = arguments.joined(separator: " ") + " "
        return name == "wget" && !["--post", "--method", "--body"].contains(where: line.has)
            && ["--spider", "O- ", "O - ", "O /dev/null "].contains(where: line.has)
    }
}
