/// Tells commands from output by their looks, where a block's fence does not.
///
/// It never decides whether a lab has a program. Where it is unsure, the author is asked.
enum Vocabulary {
    /// Bash's own commands, which need no program.
    static let builtins = names(
        """
        : . [ alias bg break builtin caller cd command continue declare dirs disown echo eval exec exit export false
        fg getopts hash history jobs kill let local logout mapfile popd printf pushd pwd read readarray readonly
        return set shift shopt source test trap true type typeset ulimit umask unalias unset wait
        """)

    private static let programs = names(
        """
        age ansible ansible-playbook ansible-vault apt apt-get argocd awk aws bao base64 bash blkid borg cat cd chmod
        chown cilium cp crictl crontab ctr curl date dd df diff dig dmesg dnf docker docker-compose du echo etcdctl
        exit export find flux for free fsck git gluster gpg grep gunzip gzip head helm hostname htop if ip iptables
        journalctl jq k3s k9s kill kubeadm kubectl kubeseal kustomize less ln logout longhornctl ls lsblk make mc
        mkdir mkfs.ext4 mount mv mysql nano nc nslookup openssl pg_ctl pg_dump pg_isready pg_restore ping podman printf ps
        psql python python3 rclone reboot restic rm rsync scp sed sh shutdown sleep sops source ss ssh ssh-keygen su
        sudo systemctl tail talosctl tar tee terraform timeout tofu touch umount unset until uptime vault velero
        vi vim watch wget while xargs yq zfs zpool
        """)

    /// Whether a line reads like something to type.
    static func isCommand(_ line: some StringProtocol) -> Bool {
        let text = line.trimmed
        let first = String(text.prefix { !$0.isWhitespace })
        guard !isTable(text), !first.hasSuffix(":") else { return false }
        if programs.contains(first) { return true }
        if first.begins(withAnyOf: ["./", "~/", "../"]) { return first.hasSuffix(".sh") || text != first }
        let name = first.prefix { $0 != "=" }
        return name.count < first.count && name.utf8.first?.isLetter == true && name.utf8.allSatisfy(\.isWord)
    }

    /// Whether a line sets a variable and does no more, as a line of a configuration file does.
    static func isAssignment(_ line: String) -> Bool {
        line.trimmed.prefix { !$0.isWhitespace }.contains("=")
    }

    /// Whether a line reads like something that a program printed, or like data.
    static func isOutput(_ line: some StringProtocol) -> Bool {
        let text = line.trimmed
        guard !isCommand(text), let first = text.utf8.first else { return false }
        let word = text.prefix { !$0.isWhitespace }
        return !first.isLowerCase && !first.isOne(of: "/.~$(") || isTable(text) || word.hasSuffix(":")
            || word.contains("/") && first.isLetter && !word.hasSuffix(".sh")
    }

    /// Whether a line is the path of a file or folder that does not look like a program's.
    static func isPath(_ line: String) -> Bool {
        let text = line.trimmed
        return text.begins(withAnyOf: ["/", "~/"]) && !text.has(anyOf: [" ", "bin/", ".sh", ".py"])
    }

    /// Whether a text has the form of a command of any program: a name in lower case, and arguments.
    static func mayBeCommand(_ text: String) -> Bool {
        let name = text.utf8.prefix { !$0.isBlank }
        return name.count < text.utf8.count && name.first.map { $0.isLowerCase || $0.isOne(of: "/") } == true
            && name.allSatisfy { $0.isLowerCase || $0.isDigit || $0.isOne(of: "-_./") }
    }

    /// Whether a line is an entry of a crontab.
    static func isCrontab(_ line: String) -> Bool {
        let fields = line.split(maxSplits: 5, whereSeparator: \.isWhitespace)
        if let first = fields.first, ["@reboot", "@daily", "@hourly", "@weekly"].contains(first) {
            return true
        }
        return fields.count == 6
            && fields.prefix(5).allSatisfy { $0.utf8.allSatisfy { $0.isDigit || $0.isOne(of: "*/,-") } }
    }

    /// Whether its second column is set off by spaces, as in `vault   Active   3d`.
    private static func isTable(_ text: String) -> Bool {
        let rest = text.drop { !$0.isWhitespace }
        return rest.hasPrefix("  ")
            && rest.drop(while: \.isWhitespace).first.map { !"#-\\".contains($0) } == true
    }

    private static func names(_ text: String) -> Set<String> {
        Set(text.split(whereSeparator: \.isWhitespace).map(String.init))
    }
}
