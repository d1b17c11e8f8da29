/// Finds the hosts that the commands of a section would reach, also by way of a variable.
struct HostCheck {
    /// The values that loops and assignments have given each variable, with their lines.
    private var variables: [String: [(text: String, line: Int)]] = [:]
    /// How many values of one variable are followed.
    private static let mostValues = 256

    /// The hosts that a block would reach, each with the line where its name is written.
    mutating func hosts(in block: Block) -> [(host: String, line: Int)] {
        // The scanner understands only `$NAME`, so rewrite `${NAME}` to that.
        let text =
            block.script.has("${")
            ? block.script.replacing(/\$\{(\w+)(\[@\])?\}/) { "$\($0.1)" } : block.script
        let script = ShellScript(text)
        func line(_ range: Range<Int>) -> Int { block.firstLine + script.line(at: range.lowerBound) }
        let exported = script.commands.filter {
            ["export", "declare", "local"].contains($0.words.first?.text)
        }
        let assigned = (script.commands.flatMap(\.assignments) + exported.flatMap { $0.words.dropFirst() })
            .map { word in
                let parts = script.text(word.range).split(separator: "=", maxSplits: 1).map(String.init)
                return (name: parts.first ?? "", values: parts.dropFirst().joined(), range: word.range)
            }
        let looped = script.loops.map { words in
            (
                name: words[0].text, values: words.dropFirst(2).map(\.text).joined(separator: " "),
                range: words[0].range
            )
        }
        var found: [(host: String, line: Int)] = []
        for (name, values, range) in (assigned + looped).sorted(by: {
            $0.range.lowerBound < $1.range.lowerBound
        }) {
            let words = values.has(anyOf: ["$(", "`"]) ? [] : values.split { " \n\"'()".contains($0) }
            // Each value once, since `a="$a $a"` would double them.
            var seen: Set<String> = []
            variables[name] = words.flatMap { resolved(String($0), line: line(range)) }.filter {
                seen.count < Self.mostValues && seen.insert($0.text).inserted
            }
            found += words.flatMap {
                Self.hosts(inWord: $0.description.withoutUser) + Self.hosts(inWord: String($0))
            }
            .map { ($0, line(range)) }
        }
        for command in script.commands {
            found += Self.candidates(in: Call.all(in: command)).flatMap {
                resolved($0.withoutUser, line: line(command.range)).map { ($0.text.withoutUser, $0.line) }
            }
        }
        return found.filter { Self.isOutside($0.host) }
    }

    /// The hosts that are written in one line.
    static func hosts(in line: String) -> [String] {
        var check = HostCheck()
        return check.hosts(in: Block(file: "", language: "", script: line, firstLine: 1, lastLine: 1)).map(
            \.host)
    }

    /// The servers of the network shares that a command names: `//nas/copies` or `nas:/copies`.
    static func shareServers(in calls: [Call]) -> [String] {
        calls.filter { $0.place != .container && $0.name.begins(withAnyOf: ["mount", "smbclient", "sshfs"]) }
            .flatMap(\.arguments).filter { $0.hasPrefix("//") || $0.has(":/") }
            .compactMap { $0.split { ":/".contains($0) }.first.map { String($0).withoutUser } }.filter(
                isOutside)
    }

    private func resolved(_ word: String, line: Int) -> [(text: String, line: Int)] {
        word.hasPrefix("$") ? variables[String(word.dropFirst())] ?? [] : [(word, line)]
    }

    /// Whether it is a name or an address, and neither the local host nor one inside a cluster.
    private static func isOutside(_ host: String) -> Bool {
        host.utf8.first?.isWord == true && host.utf8.allSatisfy { $0.isWord || $0.isOne(of: ".-") }
            && !["localhost", "0.0.0.0"].contains(host) && !host.begins(withAnyOf: ["127.", "255."])
            && !host.hasSuffix(".svc") && !host.hasSuffix(".cluster.local") && !StandIn.isOne(host[...])
    }

    private static func candidates(in calls: [Call]) -> [String] {
        let onlyMention = ["echo", "printf", "grep", "sed", "awk", "jq"]
        var hosts: [String] = []
        for call in calls where call.place != .container && !onlyMention.contains(call.name) {
            // With these options, the host in the URL is not looked up.
            if call.has("--unix-socket", "--resolve", "--connect-to") { continue }
            let words = call.arguments.map { ShellScript.Word(text: $0, range: 0..<0) }
            let operands = call.ownArguments.filter { !$0.hasPrefix("-") }
            switch call.name {
            case "ssh": hosts += SSHCommand([call.program] + words[...]).destination.map { [$0.text] } ?? []
            case "scp", "rsync":
                hosts += operands.filter { $0.has(":") }.flatMap {
                    $0.has("://") ? Self.hosts(inWord: $0) : [String($0.prefix { $0 != ":" })]
                }
            case "ping": hosts += words[...].afterOptions(taking: "cwWis").prefix(1).map(\.text)
            case "psql", "pg_dump", "pg_restore", "pg_isready":
                hosts += call.arguments.drop { $0 != "-h" }.dropFirst().prefix(1)
            // Skip wrappers: the command that a wrapper runs is a separate call.
            case _ where call.program.range == calls.last?.program.range || call.isKubectl:
                hosts += call.ownArguments.flatMap(Self.hosts(inWord:))
            default: break
            }
        }
        return hosts
    }

    /// The host of a URL, or the IPv4 address in a word such as `10.0.0.1:80` or `--server=10.0.0.1`.
    private static func hosts(inWord word: String) -> [String] {
        if word.has("://") {
            return word.matches(
                of: /(?:https?|ssh|rsync|sftp|scp|git|postgres(?:ql)?|tcp):\/\/(?:[^\/@\s]*@)?([^\/:\s,?"]+)/
            ).map { String($0.1) }
        }
        guard word.utf8.count(where: { $0.isOne(of: ".") }) == 3,
            let match = word.wholeMatch(of: /(?:[\w-]+=)?(\d+\.\d+\.\d+\.\d+)(?::\d+)?/)
        else { return [] }
        return [String(match.1)]
    }
}
