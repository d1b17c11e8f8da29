/// A shell that a person has entered and not yet left: `ssh host` alone, or `sudo -i`.
package struct Login: Sendable, Hashable {
    package enum Kind: Sendable, Hashable {
        /// The `ssh` command without a remote command, as a block of one line, so that placeholders in it are bound.
        case ssh(Block)
        /// Another user's shell, which begins in that user's home if it is a login shell.
        case user(String, isLoginShell: Bool)
    }

    package var kind: Kind
    /// The line on which it was entered; steps with the same logins share their variables and their folder.
    package let line: Int

    /// The `ssh` command; nil for a change of user.
    package var block: Block? {
        if case .ssh(let block) = kind { block } else { nil }
    }

    /// The machine as the command names it; nil for a change of user.
    var host: String? {
        guard let script = block.map({ ShellScript($0.script) }), let command = script.commands.last,
            let destination = SSHCommand(command.words[...]).destination
        else { return nil }
        return script.text(destination.range).filter { !"\"'".contains($0) }.withoutUser
    }

    /// The user to change to; nil for `ssh`.
    package var user: String? {
        if case .user(let name, _) = kind { name } else { nil }
    }

    /// The shells that a command enters, in order; empty if the command is not a login.
    ///
    /// - Parameter block: Makes the block for an `ssh` command.
    static func entered(by command: ShellScript.Command, in script: ShellScript, block: (String) -> Block)
        -> [Kind]
    {
        guard !command.hasInput, !command.isInSubshell, command.backgroundEnd == nil,
            let program = command.words.first
        else { return [] }
        guard program.text == "ssh" else { return user(command.words.map(\.text)).map { [$0] } ?? [] }
        let ssh = SSHCommand(command.words[...])
        guard ssh.destination != nil, !"NOGWf".contains(where: ssh.hasFlag) else { return [] }
        let local = ssh.local.filter { $0.text != "--" }.map { script.text($0.range) }.joined(separator: " ")
        let remote = ssh.remote.flatMap { $0.text.split(separator: " ").map(String.init) }
        if remote.isEmpty || isShell(remote[...]) { return [.ssh(block(local))] }
        return user(remote).map { [.ssh(block(local)), $0] } ?? []
    }

    /// Whether a command enters a shell.
    static func isOne(_ command: ShellScript.Command, in script: ShellScript) -> Bool {
        !entered(by: command, in: script) {
            Block(file: "", language: "", script: $0, firstLine: 0, lastLine: 0)
        }.isEmpty
    }

    /// Whether root's prompt may follow a command.
    static func becomesRoot(by command: ShellScript.Command) -> Bool {
        let words = command.words.map(\.text)
        return user(words) != nil || words.first == "ssh" && words.contains { $0.hasPrefix("root@") }
    }

    /// Reads `sudo -i`, `sudo -s`, `sudo -iu postgres`, `sudo bash`, `sudo su - postgres` and `su -`.
    private static func user(_ words: [String]) -> Kind? {
        guard words.first == "sudo" || words.first == "su" else { return nil }
        var name = "root"
        var isLoginShell = false
        var isShell = false
        var rest = words.dropFirst(words.first == "sudo" ? 1 : 0)
        while let option = rest.first, option.hasPrefix("-") {
            rest = rest.dropFirst()
            isLoginShell = isLoginShell || option.isFlag("i") || option == "--login"
            isShell = isShell || isLoginShell || option.isFlag("s") || option == "--shell"
            if option.isFlag("u") || option == "--user" { name = rest.popFirst() ?? name }
        }
        if rest.first == "su" {
            let options = rest.filter { $0.hasPrefix("-") }
            let names = rest.dropFirst().filter { !$0.hasPrefix("-") }
            guard options.allSatisfy(["-", "-l", "--login"].contains), names.count <= 1 else { return nil }
            name = names.first ?? "root"
            isLoginShell = !options.isEmpty
        } else if !(rest.isEmpty ? isShell : Self.isShell(rest)) {
            return nil
        }
        return Placeholder.isSafe(name) ? .user(name, isLoginShell: isLoginShell) : nil
    }

    private static func isShell(_ words: ArraySlice<String>) -> Bool {
        guard let name = words.first?.split(separator: "/").last else { return false }
        return Call.shells.contains(String(name))
            && words.dropFirst().allSatisfy(["-l", "-i", "--login"].contains)
    }
}

extension [Login] {
    /// Where these logins lead, for a message.
    var place: String {
        guard let host = compactMap(\.host).last else { return "on the operator's side" }
        return "on \(host)" + (last?.user.map { " as \($0)" } ?? "")
    }
}
