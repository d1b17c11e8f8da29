/// Tells a step that is there for the reader from one that changes something for no reason.
///
/// It takes whatever it does not know for a change. It only words findings, and never decides what is drilled.
package enum ReadOnlyCommands {
    private static let programs: Set = [
        "[", "cat", "cd", "cmp", "curl", "cut", "date", "df", "diff", "du", "echo", "getent", "grep", "head",
        "journalctl", "jq", "ls", "pg_isready", "ping", "printf", "sha256sum", "sleep", "sort", "stat",
        "tail",
        "test", "true", "uptime", "wc", "zcat", "zgrep",
    ]
    private static let verbs: [String: Set<String>] = [
        "kubectl": ["get", "describe", "logs", "top", "wait", "events", "status", "version"],
        "vault": ["status", "list", "get"], "helm": ["list", "status", "get"],
        "docker": ["ps", "logs", "inspect"],
        "systemctl": ["status", "is-active", "list-timers"],
        "git": ["log", "status", "ls-remote", "fsck", "show"],
    ]
    /// What may stand before a verb: the options that take a value, and the names of groups of verbs.
    private static let valued: Set = ["-n", "-C", "-f", "-p", "--namespace", "--context", "--kubeconfig"]
    private static let groups: Set = ["rollout", "compose", "container", "kv", "policy", "secrets", "auth"]
    /// The options with which a program that reads changes something: its letters, and how its long ones begin.
    private static let changing: [String: (letters: String, words: [String])] = [
        "curl": ("XdTFOo", ["--output", "--data", "--request", "--upload", "--form", "--json"]),
        "date": ("s", ["--set"]), "sort": ("o", ["--output"]),
        "journalctl": ("", ["--vacuum", "--rotate", "--flush"]),
    ]

    /// Whether a script has nothing but commands that read.
    package static func only(in text: String) -> Bool {
        let script = ShellScript(text)
        return !script.writesFile
            && script.commands.flatMap(Call.all).allSatisfy { $0.isWrapper || reads($0) }
    }

    static func reads(_ call: Call) -> Bool {
        if let verbs = verbs[call.name] {
            let verb = zip([""] + call.arguments, call.ownArguments).first { before, word in
                !word.hasPrefix("-") && !valued.contains(before) && !groups.contains(word)
            }
            return verbs.contains(verb?.1 ?? "")
        }
        let (letters, words) = changing[call.name] ?? ("", [])
        return programs.contains(call.name)
            && !zip(call.arguments, call.arguments.dropFirst() + [""]).contains { argument, value in
                guard value != "/dev/null" else { return false }
                return argument.begins(withAnyOf: words)
                    || argument.hasPrefix("-")
                        && argument.dropFirst().prefix(while: \.isLetter).contains(where: letters.contains)
            }
    }
}
