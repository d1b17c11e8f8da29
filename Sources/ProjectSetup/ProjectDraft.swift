import Evidence
import Foundation
import Runbooks

/// The texts of the files that `drillctl init` writes for a repository.
struct ProjectDraft {
    let name: String
    let survey: Survey
    let source: String
    let inventory: ProductionInventory
    let runbook: String
    /// The titles of the runbook's sections; the first gets a drill, and the others a waiver.
    let sections: [String]

    var folder: String { "drills/\(name)" }
    var inventoryFile: String { "\(folder)/inventory.yml" }

    private static let firstCase = "first case"

    /// A title as the name of a drill: "Redis is down" becomes `RedisIsDown`.
    var drill: String {
        let words = sections[0].split { !($0.isASCII && ($0.isLetter || $0.isNumber)) }.drop {
            $0.first?.isLetter != true
        }
        return words.isEmpty
            ? "FirstDrill" : words.prefix(4).map { $0.prefix(1).uppercased() + $0.dropFirst() }.joined()
    }

    var manifest: String {
        let addresses = inventory.hosts.compactMap(\.address)
        let names = inventory.hosts.flatMap(\.aliases).filter { $0.contains(".") }
        let machines = inventory.hosts.map { host in
            let keys = [
                host.aliases.isEmpty ? nil : "aliases: \(Self.list(host.aliases))",
                host.address.flatMap { $0.contains(":") ? nil : "replaces: \($0)" },
            ]
            return "  \(host.machine): {\(keys.compactMap(\.self).joined(separator: ", "))}"
        }
        let first = inventory.hosts[0].machine
        return """
            # yaml-language-server: $schema=profile.schema.json
            # A sandbox of this repository's lab. `drillctl validate` lists each TODO that is left, and any mistake.
            schema: 1
            root: ../..  # Paths start at the top of the repository. A sandbox sees all of it that git does not ignore.

            # What no sandbox may reach. Other addresses in these networks, such as a virtual one, are replaced in its inventory too.
            production:
              inventory: \(Self.quoted(source))  # After a change: drillctl init --refresh
              networks: \(Self.list(addresses))\(addresses.count < inventory.hosts.count ? "  # Add those of the hosts that the inventory only names." : "")
              names: \(Self.list(names))

            # They get the addresses 10.77.0.1, .2 and so on. Names of production among their aliases lead to them,
            # and the address that a machine replaces is replaced in the sandbox's copy of your files.
            # Remove those that you do not drill, and run `drillctl init --refresh`.
            machines:
            \(machines.joined(separator: "\n"))

            image:
              user: \(inventory.user)
              packages: []  # Debian packages that your plays install. Here they are downloaded only once.

            # Plays reach nothing outside the sandbox, unless you list it here.
            # downloads:
            #   hosts: [deb.debian.org, pypi.org, files.pythonhosted.org]

            \(ansible)

            provision:
              - ansible:
                  inventory: \(inventoryFile)
            \(playbooks)

            runbook:
              path: \(Self.quoted(runbook))
              reading: wide  # Whatever a person would type is a step, and not only fences marked `sh`.

            # The lab is healthy when all of these exit with 0. They run on the operator's side, or with `on:` on a machine.
            probes:
              service: {run: "TODO: a command that succeeds only while the lab does its job"}

            # Clients write numbered records throughout a drill, and read them back at its end. Add the stores that you care about.
            stores:
              disk:
                write: {on: \(first), run: 'mkdir -p /var/lib/ledger; cd /var/lib/ledger; cat >.new; sync .new; mv .new "$1"'}
                readAll: {on: \(first), run: 'cd /var/lib/ledger; grep -H "" * | sed "s/:/\\t/"'}

            # RECOVERY_MAP.md says which section each drill follows, and repeats the names of its cases.
            drills:
              \(drill):
                cases:
                  - name: \(Self.firstCase)
                    inject: {on: \(first), run: "TODO: a command that breaks what the section recovers"}
                    confirm: {run: "TODO: a command that succeeds only once that is broken"}

            """
    }

    private var ansible: String {
        func key(_ name: String, _ found: [String], else example: String) -> String {
            found.first.map { "  \(name): \(Self.quoted($0))" } ?? "  # \(name): \(example)"
        }
        return """
            ansible:
              pip: []  # Python packages that your plays need on the operator's side.
              # version: 2.17.14  # Of ansible-core. Without it the host's is used.
            \(key("config", survey.configurations, else: "ansible.cfg"))
            \(key("requirements", survey.requirements, else: "requirements.yml"))
            """
    }

    private var playbooks: String {
        let main = survey.mainPlaybooks
        let others = survey.playbooks.filter { !main.contains($0) }
        let lines =
            (main.isEmpty
                ? ["playbook: []  # List the playbooks that build the lab, in their order."]
                : ["playbook: \(Self.list(main))"])
            + (others.isEmpty ? [] : ["# Also found: \(others.prefix(20).joined(separator: ", "))"])
            + ["# vars: \(folder)/stand-ins.yml  # Values in place of the secrets that Ansible Vault holds."]
        return lines.map { "      \($0)" }.joined(separator: "\n")
    }

    var parity: String {
        """
        # How the sandbox differs from production. Every verdict repeats this.
        components:
          - component: machines
            prod: \(Self.quoted("the hosts of \(source)"))
            kind: substitution
            here: {name: Debian machines in a sandbox, version: bookworm, observe: '. /etc/os-release; echo "$VERSION_CODENAME"'}
            reason: a drill must not touch the real ones
            cannotShow: [faults of hardware, how long things take in production]

        """
    }

    /// The map, with a waiver until `day` for each section that has no drill yet.
    func map(waivedUntil day: Day) -> String {
        func cell(_ text: String) -> String { text.replacing("|", with: #"\|"#) }
        let row =
            "| \(name) | \(cell(sections[0])) | \(drill) | \(Self.firstCase) | ansible, recovery | 15 min | 0 writes | - | - | - | - |"
        return Self.map(
            rows: [row],
            waivers: sections.dropFirst().map { "| \(name) | \(cell($0)) | no drill yet | \(day) |" })
    }

    static func map(rows: [String], waivers: [String] = []) -> String {
        """
        # Recovery map

        Which drill follows which section of the runbook, for which classes of change it counts, and how much time and data
        it may lose. The last four columns are written by `drillctl map update`.

        | profile | section | drill | cases | change classes | recovery budget | loss budget | section sha256 | last verdict | date | recovery |
        |---|---|---|---|---|---|---|---|---|---|---|
        \(rows.map { $0 + "\n" }.joined())
        A section that no drill follows is waived here, with the reason and the last day on which that holds.

        | profile | section | reason | waived until |
        |---|---|---|---|
        \(waivers.map { $0 + "\n" }.joined())
        """
    }

    static let emptyRunbook = """
        # Recovery

        ## The service is down

        1. Write here what brings it back.

           ```sh
           false
           ```

        """

    static func list(_ texts: [String]) -> String { "[\(texts.map(quoted).joined(separator: ", "))]" }

    private static func quoted(_ text: String) -> String {
        text.wholeMatch(of: /[A-Za-z0-9_.\/][A-Za-z0-9_.\/-]*/) != nil
            ? text : "'\(text.replacing("'", with: "''"))'"
    }
}
