import Basics
import Provisioning

/// A server that the machines reach by SSH and that the plays do not build, such as that of the backups.
struct OutsideServer {
    /// Its name or its address in production.
    let host: String
    /// The plain machine that stands in for it.
    let machine: String
    private let folders: [PlayReading.RemoteFolder]

    /// - Parameter known: The names and addresses of the lab's machines.
    static func all(in playbooks: [PlayReading.Playbook], besides known: [String]) -> [OutsideServer] {
        let folders = playbooks.flatMap(\.servers).filter { !known.contains($0.host) }
        return folders.map(\.host).distinct.reduce(into: []) { found, host in
            let label = String(host.lowercased().prefix { $0 != "." })
            // Skip `db.example.org` if `db` is a machine: the lab's own DNS may give it that longer name.
            guard !known.contains(label) else { return }
            let fits =
                label.wholeMatch(of: /[a-z][a-z0-9-]{0,14}/) != nil && !found.map(\.machine).contains(label)
            found.append(
                OutsideServer(
                    host: host, machine: fits ? label : "outside\(found.count + 1)",
                    folders: folders.filter { $0.host == host }))
        }
    }

    var isAddress: Bool { host.allSatisfy { $0.isNumber || $0 == "." } }

    var finding: String {
        "\(folders[0].file):\(folders[0].line): \(host) is reached by SSH, and the plays do not build it"
    }

    /// Its line under `machines`.
    var entry: String {
        let key = isAddress ? "replaces: \(host)" : host == machine ? "" : "aliases: [\(host)]"
        return "  \(machine): {\(key)}  # A plain machine with SSH. It is in no inventory."
    }

    /// What each machine runs before the plays.
    var preparation: String {
        let users = folders.map(\.user).distinct
        let accounts = users.map { "    id \($0) || useradd --create-home --password '*' \($0)" }
        let places = folders.filter { $0.path.hasPrefix("/") && !$0.path.hasPrefix("/.") }.map {
            "    [ -e \($0.path) ] || install -d -o \($0.user) \($0.path)"
        }
        // Also create each folder under the user's home, because duplicity reads the path in a URL as relative to the home.
        let inHomes = folders.filter { !$0.path.fileName.contains(".") }.map {
            "    runuser -u \($0.user) -- mkdir -p ~\($0.user)/\($0.path.trimmingPrefix(/[\/~]+/)) || true"
        }
        return """
            # \(finding).
            # Its stand-in has another host key, and accepts each key of these users.
            printf 'Host %s\\n  StrictHostKeyChecking no\\n  UserKnownHostsFile /dev/null\\n  LogLevel ERROR\\n' \\
                "\(isAddress ? "" : "\(host) ")$(getent hosts \(machine) | cut -d' ' -f1)" >/etc/ssh/ssh_config.d/\(machine).conf
            if [ "$(hostname -s)" = \(machine) ]; then
            \((accounts + places + inHomes).distinct.joined(separator: "\n"))
                printf '%s\\n' 'Match User \(users.joined(separator: ","))' '  AuthorizedKeysCommand /bin/echo %t %k' \\
                    '  AuthorizedKeysCommandUser nobody' >/etc/ssh/sshd_config.d/stand-in.conf
                systemctl try-restart ssh
            fi
            """
    }

    /// Its entry in `parity.yml`.
    var parity: String {
        """
          - component: \(host)
            prod: a server that the plays do not build
            kind: substitution
            here: {name: a plain machine with SSH, version: OpenSSH, observe: 'ssh -V 2>&1 | cut -d_ -f1'}
            reason: a drill must not touch the real one
            cannotShow: [whether the real one accepts your keys, whether it has room]

        """
    }
}
