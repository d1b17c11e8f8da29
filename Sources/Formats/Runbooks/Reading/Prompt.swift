/// The shell's prompt at the beginning of a pasted line.
struct Prompt: Sendable {
    var user: String?
    var host: String?
    /// Whether it ends in `#`, or names root.
    var isRoot = false
    /// What was typed after it.
    let typed: String

    /// Reads `$ `, `❯ `, `pi@pi1:~$ `, `[root@db ~]# `, `pi2$ `, `me@mac ~ % `, `(venv) $ ` and a container's `/ # `.
    ///
    /// A bare `# ` may be a comment.
    init?(_ line: String) {
        let text = line.drop { $0 == " " }
        if let sign = text.first, "$%❯➜".contains(sign), text.dropFirst().first ?? " " == " " {
            typed = String(text.dropFirst().drop { $0 == " " })
            return
        }
        if let short = Prompt(short: text) {
            self = short
            return
        }
        guard
            text.utf8.prefix(60).contains(where: { $0.isOne(of: "@") }) || text.hasPrefix("(")
                || text.hasPrefix("~"),
            let match = String(text.prefix(200)).prefixMatch(
                of:
                    /(?:\([\w.-]+\) )?(?:\[?([\w.-]+)@([\w.-]+)(?:[: ] ?[^\s$#%\]]*)?\]? ?|~[^\s$#%]* ?)?([$#%])(?: +|$)/
            )
        else { return nil }
        user = match.1.map(String.init)
        host = match.2.map(String.init)
        isRoot = match.3 == "#" || user == "root"
        typed = String(text.dropFirst(match.0.count))
    }

    /// Reads a prompt without a user.
    ///
    /// `uptime # a comment` has a space before its `#`, and `echo $ a` is a command.
    private init?(short text: Substring) {
        let head = String(text.prefix(60))
        guard head.has(anyOf: ["$ ", "# "]),
            let match = head.prefixMatch(
                of:
                    /(?:\/ [$#]|\/[\w\/.-]+ \$|([A-Za-z][\w.-]*)(?::[~\/][^\s$#]*)?(#| ?\$)) +(?=[a-z.\/~]|[A-Z_]+=)/
            ),
            match.2 != " $" || !Vocabulary.isCommand(match.1 ?? "")
        else { return nil }
        // A shell that knows no host shows its own name and version.
        host = match.1.map(String.init).flatMap {
            $0.prefixMatch(of: /(?:ba|z)?sh(?:-\d|$)/) == nil ? $0 : nil
        }
        isRoot = host != nil && match.2 == "#"
        typed = String(text.dropFirst(match.0.count))
    }

    /// Reads `# command` as typed by root; nil if it reads like a comment.
    init?(root line: String) {
        let text = line.drop { $0 == " " }
        guard text.hasPrefix("# "), Vocabulary.isCommand(text.dropFirst(2)) else { return nil }
        typed = String(text.dropFirst(2))
        isRoot = true
    }
}
