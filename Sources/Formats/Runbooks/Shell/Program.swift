/// A program that a person starts and then types into: a database's client, or a shell in a container or a chroot.
struct Program: Sendable {
    /// The name in the plan: the client's name, `container` or `chroot`.
    let name: String
    /// Whether it takes a shell's commands; otherwise it takes queries.
    let isShell: Bool
    /// The command that starts the program, without `-t` and `--tty`: its input is a here-document, not a terminal.
    let command: String

    /// Nil if the command opens no such program, or not in a way that can be followed.
    init?(_ command: ShellScript.Command, in script: ShellScript) {
        let calls = Call.all(in: command)
        guard command.isAlone, let last = calls.last, last.opensShell, !Login.isOne(command, in: script),
            calls.allSatisfy(\.passesInputOn)
        else { return nil }
        isShell = !last.takesQueries
        guard
            !Call.shells.contains(last.name)
                || calls.contains(where: { $0.place == .container || $0.name == "chroot" })
        else { return nil }
        name = !isShell ? last.name : calls.contains { $0.name == "chroot" } ? "chroot" : "container"
        let text = script.text(command.range)
        // Remove `-t` only if it asks for a terminal: to a database's client it means something else.
        self.command =
            calls.contains(where: \.wantsTerminal)
            ? text.replacing(/\ -(it|ti)(?=\s|$)/, with: " -i").replacing(/\ (-tt?|--tty)(?=\s|$)/, with: "")
            : text
    }

    /// What was typed after a prompt such as `erp=#`, `mysql>` or `127.0.0.1:6379>`; nil if the line has none.
    static func query(after line: String) -> String? {
        guard line.has(anyOf: ["#", ">"]) else { return nil }
        let prompt = /\s*(?:\w+[=\-(']\*?[#>]|mysql>|MariaDB \[[^\]]*\]>|->|[\w.]+:\d+>)(?: |$)/
        return line.prefixMatch(of: prompt).map { String(line[$0.range.upperBound...]) }
    }

    /// Whether a line exits the program, as `exit` or `\q` does.
    func isLeft(by line: String) -> Bool {
        let words = line.prefix { $0 != "#" && $0 != ";" }.trimmed.lowercased()
        return (isShell ? ["exit", "logout"] : ["\\q", "quit", "exit"]).contains(words)
    }
}
