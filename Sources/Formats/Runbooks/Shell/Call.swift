/// A program that a command starts: itself, or through `sudo`, `ssh`, `bash -c`, `kubectl exec` and their like.
struct Call {
    enum Place: Equatable {
        /// Where the command is typed.
        case here
        /// On another host, through `ssh`.
        case host
        /// Inside a container or a chroot, whose programs and names the check cannot know.
        case container
    }

    let program: ShellScript.Word
    let arguments: [String]
    var place = Place.here
    var hasInput: Bool
    /// Whether `timeout` ends it.
    var isBounded = false
    /// Whether it only starts the calls that follow it, as `sudo` does.
    var isWrapper = false
    /// The script that it gets as one word, as `bash -c` does.
    var script: String?

    /// The program's name without its folder.
    var name: String { program.text.lastName }

    /// Programs that run the rest of their arguments, each with the letters of its options that take a value.
    private static let wrappers = [
        "sudo": "ugCDhpRrTtU", "doas": "uC", "env": "uCS", "timeout": "sk", "nice": "n", "ionice": "cn",
        "nohup": "", "setsid": "", "stdbuf": "ioe", "exec": "a", "watch": "n", "xargs": "IndPLsEa",
    ]
    static let shells: Set<String> = ["sh", "bash", "zsh", "ash", "dash"]

    /// The calls of a command, the outermost first.
    static func all(in command: ShellScript.Command) -> [Call] {
        all(in: command.words[...], hasInput: command.hasInput, depth: 0)
    }

    private static func all(in words: ArraySlice<ShellScript.Word>, hasInput: Bool, depth: Int) -> [Call] {
        guard let program = words.first, depth < 8 else { return [] }
        let rest = words.dropFirst()
        var call = Call(program: program, arguments: rest.map(\.text), hasInput: hasInput)
        func run(_ words: ArraySlice<ShellScript.Word>) -> [Call] {
            all(in: words, hasInput: hasInput || call.name == "xargs", depth: depth + 1)
        }
        var writesFile = false
        func parse(_ words: ArraySlice<ShellScript.Word>) -> [Call] {
            let script = ShellScript(words.map(\.text).joined(separator: " "))
            writesFile = script.writesFile
            if words.count == 1 { call.script = words.first?.text }
            return script.commands
                .flatMap { all(in: $0.words[...], hasInput: hasInput || $0.hasInput, depth: depth + 1) }
                .filter { !script.functions.contains($0.program.text) }
        }
        var inner: [Call] = []
        var place: Place?
        if let valued = wrappers[call.name] {
            let words = rest.afterOptions(taking: valued).drop { $0.text.has("=") && !$0.text.has(" ") }
            inner = call.name == "watch" ? parse(words) : run(words.dropFirst(call.name == "timeout" ? 1 : 0))
        } else if call.name == "ssh" {
            inner = parse(SSHCommand(words).remote)
            place = .host
        } else if shells.contains(call.name), let flag = rest.firstIndex(where: { $0.text.isFlag("c") }) {
            inner = parse(rest[(flag + 1)...].prefix(1))
        } else if call.name == "chroot" {
            inner = run(rest.afterOptions(taking: "").dropFirst())
            place = .container
        } else if let words = call.containerCommand(rest) {
            inner = run(words)
            place = .container
        }
        call.isWrapper = !inner.isEmpty && !writesFile && (place != .container || !call.has("run", "debug"))
        return [call]
            + inner.map { nested in
                var nested = nested
                if let place, nested.place != .container { nested.place = place }
                nested.isBounded = nested.isBounded || call.name == "timeout"
                return nested
            }
    }

    /// Whether it is `kubectl` or a program that takes the same arguments.
    var isKubectl: Bool {
        ["kubectl", "oc"].contains(name) || arguments.first == "kubectl" && Self.wrappers[name] == nil
    }
    var isDocker: Bool { ["docker", "docker-compose", "podman", "nerdctl", "crictl"].contains(name) }

    /// The arguments that are the program's own, and not those of a command that it runs.
    var ownArguments: ArraySlice<String> { arguments.prefix { $0 != "--" } }

    func has(_ words: String...) -> Bool { ownArguments.contains(where: words.contains) }

    func hasFlag(_ letter: Character) -> Bool { ownArguments.contains { $0.isFlag(letter) } }

    private func containerCommand(_ rest: ArraySlice<ShellScript.Word>) -> ArraySlice<ShellScript.Word>? {
        guard isKubectl || isDocker,
            let verb = rest.firstIndex(where: { ["exec", "run", "debug"].contains($0.text) })
        else { return nil }
        if let dashes = rest.firstIndex(where: { $0.text == "--" }) { return rest[(dashes + 1)...] }
        guard rest[verb].text == "exec" else {
            // The end of the image's name cannot be found without knowing every option.
            return Self.shells.contains(rest.last?.text.lastName ?? "")
                ? rest.suffix(1) : nil
        }
        let valued = isKubectl ? "nc" : "euw"
        return rest[(verb + 1)...].afterOptions(taking: valued).dropFirst().afterOptions(taking: valued)
    }
}

/// The parts of an `ssh` command.
struct SSHCommand {
    /// `user@host`; nil if there is none.
    let destination: ShellScript.Word?
    /// The words up to the remote command.
    let local: ArraySlice<ShellScript.Word>
    let remote: ArraySlice<ShellScript.Word>

    init(_ words: ArraySlice<ShellScript.Word>) {
        let valued = "BbcDEeFIiJLlmOoPpQRSWw"
        let rest = words.dropFirst().afterOptions(taking: valued)
        destination = rest.first
        remote = rest.dropFirst().afterOptions(taking: valued)
        local = words.dropLast(remote.count)
    }

    func hasFlag(_ letter: Character) -> Bool { local.contains { $0.text.isFlag(letter) } }
}

extension ArraySlice<ShellScript.Word> {
    /// The words after the leading options; `valued` has the letters of those that take the next word.
    func afterOptions(taking valued: String) -> Self {
        var rest = self
        while let option = rest.first?.text, option.hasPrefix("-") {
            rest = rest.dropFirst()
            if option == "--" { break }
            let takesNext =
                option.hasPrefix("--")
                ? ["--user", "--signal", "--kill-after", "--interval", "--env", "--workdir"].contains(option)
                : option.dropFirst().drop { !valued.contains($0) }.count == 1
            if takesNext { rest = rest.dropFirst() }
        }
        return rest
    }
}

extension String {
    /// Whether it is a short option, or a cluster of them, with this letter: `-fu` has `f`, `-owide` has no `w`.
    func isFlag(_ letter: Character) -> Bool {
        hasPrefix("-") && count <= 5 && dropFirst().allSatisfy(\.isLetter) && contains(letter)
    }

    /// The last component of a path.
    var lastName: String { has("/") ? split(separator: "/").last.map(String.init) ?? "" : self }

    /// The host of `user@host`.
    var withoutUser: String { split(separator: "@").last.map(String.init) ?? self }
}
