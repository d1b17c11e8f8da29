/// Finds the absolute paths in a section that do not exist where their commands run.
struct PathCheck {
    private let profile: CheckedProfile
    /// The paths that earlier commands may have made on a machine.
    private var made: [String] = []

    /// Programs whose arguments are texts, or paths of another computer or of an API.
    private static let elsewhere: Set = [
        "echo", "printf", "export", "helm", "etcdctl", "aws", "mc", "rclone",
    ]
    /// Programs whose first operand is a pattern.
    private static let searching: Set = ["grep", "egrep", "zgrep", "sed", "awk", "jq", "pgrep", "pkill"]
    /// Options whose value is a path in an archive, or a name.
    private static let selecting: Set = ["--include", "--exclude", "--path", "-path", "-subj"]

    init(profile: CheckedProfile) { self.profile = profile }

    /// The first path of a command that the operator's side does not have.
    func onOperatorSide(_ command: ShellScript.Command, calls: [Call], line: Int) -> RunbookFinding? {
        let paths = calls.filter { $0.place == .here }.flatMap(Self.paths) + command.redirections.map(\.text)
        guard let own = profile.operatorFolders,
            let path = paths.first(where: { path in
                Self.isPath(path) && !own.contains { Self.overlap(path, $0) }
            })
        else { return nil }
        let machines = profile.machineFiles?.machines(withPath: path)
        guard machines != [] else {
            return RunbookFinding(
                .undrillable, .login, line: line,
                "\(path.quoted) is neither on the operator's side nor on a machine; correct the path, or let "
                    + "a play make it and set `on: MACHINE`",
                suggest: .rule(.block, line: line, "on: MACHINE"))
        }
        let place = "on: \(machines?.only ?? "MACHINE")"
        return RunbookFinding(
            .undrillable, .login, line: line,
            "\(path.quoted) is not on the operator's side, where this is typed; set `\(place)`",
            suggest: .rule(.block, line: line, place))
    }

    /// A note if a command reads a path that no machine had; only the drill shows whether a fault or a job creates it.
    mutating func onMachine(_ calls: [Call], line: Int) -> RunbookFinding? {
        guard let files = profile.machineFiles else { return nil }
        made += calls.filter { !ReadOnlyCommands.reads($0) }.flatMap(Self.paths)
        let read = calls.filter { ReadOnlyCommands.reads($0) && !["[", "test"].contains($0.name) }
        let missing = read.flatMap(Self.paths).first { path in
            files.machines(withPath: path) == [] && !made.suffix(200).contains { Self.overlap(path, $0) }
        }
        return missing.map {
            RunbookFinding(
                .note, .login, line: line,
                "no machine had \($0.quoted) when the lab was built; check the path")
        }
    }

    private static func paths(of call: Call) -> [String] {
        guard !call.isWrapper, !elsewhere.contains(call.name) else { return [] }
        let isRemote =
            call.isKubectl || call.isDocker || call.name.hasPrefix("ansible")
            || ["vault", "bao", "ssh", "talosctl"].contains(call.name)
        var skipsPattern = searching.contains(call.name)
        return zip([""] + call.ownArguments, call.ownArguments).compactMap { before, word in
            let parts = word.split(separator: "=", maxSplits: 1).map(String.init)
            let (option, value) = parts.count == 2 ? (parts[0], parts[1]) : (before, word)
            if skipsPattern, !word.hasPrefix("-") {
                skipsPattern = false
                return nil
            }
            let isMeant = isRemote ? call.isKubectl && option == "-f" : !selecting.contains(option)
            return isMeant && isPath(value) ? value : nil
        }
    }

    private static func isPath(_ word: String) -> Bool {
        word.hasPrefix("/") && word.utf8.dropFirst().first?.isLetter == true
            && !word.has(anyOf: [" ", "\u{1}"])
    }

    /// Whether one of two paths is the other, or is inside it.
    private static func overlap(_ one: String, _ other: String) -> Bool {
        zip(one.split(separator: "/"), other.split(separator: "/")).allSatisfy { $0 == $1 }
    }
}

extension Array {
    /// The only element; nil unless there is exactly one.
    var only: Element? { count == 1 ? first : nil }
}
