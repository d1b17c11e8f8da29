/// What well-known programs do that matters when nobody sits at the keyboard.
extension Call {
    private static let fullScreen: Set<String> = [
        "nano", "vi", "vim", "nvim", "emacs", "pico", "visudo", "sudoedit", "vipw", "htop", "btop", "k9s",
        "cfdisk", "raspi-config", "nmtui", "$EDITOR",
    ]

    /// Whether the call runs until Ctrl-C, as `tail -f` does.
    var neverEnds: Bool {
        guard !isBounded else { return false }
        let follows = hasFlag("f") || has("--follow", "--follow=true")
        switch name {
        case "watch", "stern": return true
        case "tail": return follows || hasFlag("F")
        case "journalctl": return follows
        case "dmesg": return hasFlag("w") || has("--follow")
        case "ping", "tcpdump": return !arguments.begin(withAnyOf: ["-c", "-w"]) && !hasFlag("c")
        default: break
        }
        if isDocker {
            // `docker compose -f FILE logs`
            let after = arguments.drop { $0 != "logs" }
            return after.contains { $0.isFlag("f") || $0 == "--follow" }
                || has("stats") && !has("--no-stream")
        }
        guard isKubectl || ["flux", "argocd"].contains(name) else { return false }
        return has("logs") && follows
            || has("get", "events") && (has("-w", "-Aw", "-wA") || arguments.begin(withAnyOf: ["--watch"]))
    }

    /// Whether it serves a local port until Ctrl-C, for the commands after it.
    var forwardsPort: Bool {
        guard !isBounded else { return false }
        return isKubectl && has("port-forward", "proxy") || name == "ssh" && hasFlag("N")
    }

    /// The local port that it serves, if the command says so.
    var forwardedPort: Int? {
        if has("proxy") { return arguments.begin(withAnyOf: ["-p", "--port"]) ? nil : 8001 }
        let pair = arguments.first { $0.has(":") && $0.utf8.first?.isDigit == true } ?? arguments.last
        return pair.flatMap { UInt16($0.prefix { $0 != ":" }) }.map(Int.init)
    }

    /// Whether it asks for a terminal, and complains or fails without one.
    var wantsTerminal: Bool {
        if name == "ssh" { return arguments.prefix(4).contains { $0 == "-t" || $0 == "-tt" } }
        guard isKubectl || isDocker, has("exec", "run", "attach", "debug") else { return false }
        return has("-it", "-ti", "-t", "--tty")
    }

    var isEditor: Bool {
        Self.fullScreen.contains(name) || name == "top" && !hasFlag("b") || name == "crontab" && has("-e")
            || (isKubectl || ["systemctl", "ansible-vault", "sops"].contains(name)) && has("edit")
    }

    /// Whether the call opens a prompt, so that the lines after it are meant as its input.
    var opensShell: Bool {
        guard !hasInput else { return false }
        if Self.shells.contains(name) {
            return arguments.allSatisfy { ["-l", "-i", "--login"].contains($0) }
        }
        let operands = arguments.map { ShellScript.Word(text: $0, range: 0..<0) }[...].afterOptions(
            taking: "ahnpsu")
        if name == "chroot" { return operands.count == 1 }
        if name == "redis-cli" { return operands.isEmpty && !arguments.begin(withAnyOf: ["--"]) }
        if isKubectl, has("rsh") {
            return operands.drop { $0.text != "rsh" }.dropFirst().afterOptions(taking: "cn").count == 1
        }
        if isKubectl { return has("debug") && wantsTerminal && !arguments.contains("--") }
        return takesQueries && !arguments.contains { $0.has("$") }
            && !arguments.begin(withAnyOf: ["--command", "--file", "--list", "--execute", "--version"])
            && !arguments.contains { $0.prefixMatch(of: /-[A-Za-z]*[cfleV]/) != nil }
    }

    /// Whether it is a database's client.
    var takesQueries: Bool { ["psql", "mysql", "mariadb", "redis-cli"].contains(name) }

    /// Whether the call passes its standard input on to the command that it runs.
    var passesInputOn: Bool {
        if name == "ssh" { return !arguments.contains("-n") }
        return !isKubectl && !isDocker || hasFlag("i") || has("--stdin", "--interactive", "compose", "rsh")
            || name == "docker-compose"
    }

    /// Whether the call itself reaches another machine or a container, as `ssh` does.
    var goesElsewhere: Bool {
        place != .here || ["ssh", "scp", "rsync", "ansible", "ansible-playbook", "talosctl"].contains(name)
            || opensShell
    }

    /// Whether it talks to a service, which may be on any machine.
    var isClient: Bool {
        isKubectl || takesQueries || name.hasPrefix("pg_")
            || ["curl", "wget", "vault", "bao", "helm", "flux", "argocd", "git", "ping", "nc", "dig"]
                .contains(name)
    }

    /// Whether it needs a container engine on the computer where it is typed.
    var needsEngine: Bool { isDocker && !has("-H", "--host", "--context", "--remote") }

    /// What the call asks a person for, such as `a password`; nil if nothing.
    var question: String? {
        let operands = arguments.filter { !$0.hasPrefix("-") }
        switch name {
        case "vault", "bao":
            if operands == ["operator", "unseal"], !has("-reset") { return "a share" }
            return operands == ["login"] && !has("-") && !hasInput ? "a token" : nil
        case _ where hasInput: return nil
        case "read": return "a line"
        case "passwd": return "a password"
        case "fdisk": return hasFlag("l") ? nil : "its commands"
        case "ansible", "ansible-playbook":
            return has("-K", "-k") || arguments.begin(withAnyOf: ["--ask-"]) ? "a password" : nil
        case "terraform", "tofu":
            return has("apply", "destroy") && operands.count == 1 && !has("-auto-approve", "--auto-approve")
                ? "a confirmation" : nil
        default: return nil
        }
    }

    /// Whether it needs root or a service manager, and so is meant for a machine.
    var administers: Bool {
        ["sudo", "systemctl", "journalctl", "service", "reboot", "shutdown", "mount", "umount"].contains(name)
            || name.hasPrefix("mkfs")
    }

    /// Whether the call reboots or stops its machine, which ends every login there.
    var stopsMachine: Bool {
        place == .here
            && (["reboot", "poweroff", "halt"].contains(name) || name == "shutdown" && has("now")
                || name == "systemctl" && has("reboot", "poweroff"))
    }
}

extension [String] {
    fileprivate func begin(withAnyOf texts: [String]) -> Bool { contains { $0.begins(withAnyOf: texts) } }
}
