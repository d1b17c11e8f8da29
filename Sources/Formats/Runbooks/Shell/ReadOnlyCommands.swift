/// Recognises commands that only read, to tell a step that informs the operator from one that changes something.
///
/// An unknown command counts as a change. The result only affects findings, and never decides what is drilled.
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
    /// The options that take a value; they may come before a verb, as may the words in `groups`.
    private static let valued: Set = ["-n", "-C", "-f", "-p", "--namespace", "--context", "--kubeconfig"]
    private static let groups: Set = ["rollout", "compose", "container", "kv", "policy", "secrets", "auth"]
    /// The options that make a read-only program change something: short letters, and prefixes of long options.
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
