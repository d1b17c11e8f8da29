import DrillManifest
import Evidence
import Foundation
import Provisioning
import Runbooks
import StrictYAML

/// The texts of the files that `drillctl init` writes for a repository.
struct ProjectDraft {
    let name: String
    let lab: AnsibleLayout
    let runbook: String
    /// The headings of each procedure of the runbook; the first gets a drill, and the others a waiver.
    let procedures: [[String]]
    /// By procedure title: the heading that must be followed before that procedure.
    var prefaces: [String: String] = [:]
    /// The entries of `runbook.steps`.
    var stepRules: [String] = []
    var images = ImagesDraft()
    var tools = ToolsDraft()
    var hasManualSteps = false
    /// The files of the repository.
    var paths: [String] = []

    var folder: String { "drills/\(name)" }
    var inventoryFile: String { "\(folder)/inventory.yml" }
    var standInsFile: String { "\(folder)/stand-ins.yml" }
    var manualStepsFile: String { "\(folder)/\(ManualStepsDraft.fileName)" }
    var preparationFile: String { "\(folder)/prepare.sh" }
    var preparation: Preparation { Preparation(for: lab.tasks, on: lab.system.release, servers: lab.servers) }
    /// The addresses that are known to be production's.
    var networks: [String] {
        (lab.inventory.production.addresses + lab.neighbours + lab.servers.filter(\.isAddress).map(\.host))
            .distinct
    }

    private var hosts: [ProductionInventory.Host] { lab.inventory.production.hosts }
    /// The procedures' titles in the map.
    private var sections: [String] { procedures.map { $0[0] } }
    private var needsVMs: Bool { lab.installs.longhorn }
    private var hasCluster: Bool { lab.installs.k3s || lab.installs.longhorn }

    static let firstCase = "first case"

    // The TODO placeholders, which `DraftCompletion` replaces.
    static let openProbe =
        "  service: {run: \"TODO: a command that succeeds only while the lab does its job\"}\n"

    static func openStore(on machine: String) -> String {
        """
          data:
            write: {on: \(machine), run: "TODO: a command that stores its input under the key $1"}
            readAll: {on: \(machine), run: "TODO: a command that prints each key, a tab and its value"}

        """
    }

    static func openDrill(_ name: String, on machine: String) -> String {
        """
          \(name):
            cases:
              - name: \(firstCase)
                inject: {on: \(machine), run: "TODO: a command that breaks what the section recovers"}
                confirm: {run: "TODO: a command that succeeds only once that is broken"}

        """
    }

    /// Whether a manifest has one of these placeholders as it was drafted, and no further key below it.
    static func isUnedited(_ draft: String, in manifest: String) -> Bool {
        manifest.has(draft) && !manifest.has(draft + "    ")
    }

    private var drill: String { Self.drill(titled: sections[0]) }

    /// A title as the name of a drill: "Redis is down" becomes `RedisIsDown`.
    static func drill(titled title: String) -> String {
        let plain = title.folding(options: .diacriticInsensitive, locale: nil).replacing("'s ", with: "s ")
        let words = plain.split { !($0.isASCII && ($0.isLetter || $0.isNumber)) }.drop {
            $0.first?.isLetter != true
        }
        return words.isEmpty
            ? "FirstDrill" : words.prefix(6).map { $0.prefix(1).uppercased() + $0.dropFirst() }.joined()
    }

    var manifest: String {
        let first = hosts[0].machine
        return """
            # yaml-language-server: $schema=profile.schema.json
            # A sandbox of this repository's lab. `drillctl validate` lists any mistake.
            schema: 4
            root: ../..  # Paths start at the top of the repository. A sandbox sees all of it that git does not ignore.

            \(production)

            \(machines)

            \(image)

            \((images.manifest + (images.manifest.isEmpty ? [] : [""]) + [downloads]).joined(separator: "\n"))

            \(ansible)
            \(operatorSide)
            provision:\(preparationSteps)
              - ansible:
                  inventory: \(inventoryFile)
            \(playbooks)

            runbook:
              path: \(YAMLText.quoted(runbook))
              reading: wide  # Whatever a person would type is a step, and not only fences marked `sh`.\(sequences)\(steps)

            \(GateDraft.fidelityGates(for: paths, in: folder, hasPlays: true))

            # The lab is healthy when all of these exit with 0. They run on the operator's side, or with `on:` on a machine.
            probes:
            \(Self.openProbe)
            # Clients write numbered records to each store throughout a drill, and read them back at its end. For example:
            #   uploads: {use: folder, on: \(first), path: /srv/uploads}
            stores:
            \(Self.openStore(on: first))
            # RECOVERY_MAP.md says which section each drill follows, and repeats the names of its cases.
            drills:
            \(Self.openDrill(drill, on: first))
            """
    }

    private var operatorSide: String {
        let manual = hasManualSteps ? ["operator:", "  manualSteps: \(manualStepsFile)"] : []
        return [tools.manifest, manual].filter { !$0.isEmpty }.map { "\n\($0.joined(separator: "\n"))\n" }
            .joined()
    }

    private var sequences: String {
        let entries = procedures.compactMap { own in
            let all = [prefaces[own[0]]].compactMap(\.self) + own
            return all.count > 1 ? "\n    \(YAMLText.quoted(own[0])): \(YAMLText.list(all))" : nil
        }
        guard !entries.isEmpty else { return "" }
        return "\n  sections:  # These headings are one procedure. The key is its title in the map."
            + entries.joined()
    }

    private var steps: String {
        stepRules.isEmpty
            ? "" : "\n  steps:  # These commands are in no block." + stepRules.map { "\n    \($0)" }.joined()
    }

    private var preparationSteps: String {
        guard preparation.script != nil else { return "" }
        return (hosts.map(\.machine) + lab.servers.map(\.machine)).map {
            "\n  - {on: \($0), script: \(preparationFile)}"
        }.joined()
    }

    private var production: String {
        let source = lab.inventory.path
        let inventory =
            lab.isSample
            ? "TODO: \(source) seems to be a sample. Name your own with `drillctl init --inventory`, or write its path here"
            : source
        let remark =
            hosts.contains { $0.address ?? $0.forwarded == nil }
            ? "  # Add the networks of hosts that have no address in the inventory."
            : lab.neighbours.isEmpty ? "" : "  # The hosts' addresses, and other addresses in your files."
        return """
            # What no sandbox may reach. An address here that is no machine's, such as a virtual one, gets a free one of the sandbox.
            production:
              inventory: \(YAMLText.quoted(inventory))
              networks: \(YAMLText.list(networks))\(remark)
              names: \(YAMLText.list((hosts.flatMap(\.aliases) + lab.servers.filter { !$0.isAddress }.map(\.host)).filter { $0.contains(".") }))
            """
    }

    private var machines: String {
        let size = hasCluster ? "cpus: 2, memory: \(lab.installs.longhorn ? 4 : 2)GiB" : nil
        let entries = hosts.map { host in
            let replaced = [host.address.flatMap { $0.contains(":") ? nil : $0 }, host.forwarded].compactMap(
                \.self)
            let keys = [
                host.aliases.isEmpty ? nil : "aliases: \(YAMLText.list(host.aliases))",
                replaced.first.map {
                    "replaces: \(replaced.count == 1 ? YAMLText.quoted($0) : YAMLText.list(replaced))"
                }, size,
            ]
            return "  \(host.machine): {\(keys.compactMap(\.self).joined(separator: ", "))}"
        }
        let needs = "needs: [own-kernel]  # VMs, since only a kernel can mount Longhorn's volumes."
        return """
            # They get the addresses 10.77.0.1, .2 and so on. Names of production among their aliases lead to them,
            # and the address that a machine replaces is replaced in the sandbox's copy of your files.
            # Remove those that you do not drill, and run `drillctl init --refresh`.
            machines:
            \((entries + lab.servers.map(\.entry) + (needsVMs ? [needs] : [])).joined(separator: "\n"))
            """
    }

    private var image: String {
        let packages = InstalledPackages(by: lab.tasks)
        var lines = [
            "debian: \(lab.system.release)  # If you change it, change parity.yml too.",
            "user: \(lab.users.count == 1 ? lab.users[0] : YAMLText.list(lab.users))",
        ]
        if hasCluster { lines.append("disk: 16GiB") }
        lines.append(
            "# Debian packages that apt finds in the sandbox. They are installed where and when a play does so."
        )
        let offers = packages.names.map {
            packages.withStandIns.contains($0) ? MissingPackages.standIns[$0] ?? $0 : $0
        }
        lines.append("offers: \(YAMLText.list(offers.distinct))")
        lines += packages.unresolved.map { "# Add the packages that are named by a variable at \($0)" }
        // Both the machines and the stand-in of an outside server need these programs.
        let ofServers =
            lab.servers.isEmpty
            ? [] : ["openssh-client", "rsync"] + packages.names.filter { $0 == "borgbackup" }
        let stock = Set(ofServers + packages.presumed + (lab.system.derivative?.stock ?? [])).sorted()
        if !stock.isEmpty {
            let system = lab.system.derivative.map { ", or \($0.name) comes with them" } ?? ""
            lines += [
                "# Installed before the plays. Your modules need them\(system).",
                "packages: \(YAMLText.list(stock))",
            ]
        }
        lines += packages.otherSources.map { "# The source at \($0) must be listed under `downloads`." }
        return Self.mapping("image", lines)
    }

    private var downloads: String {
        // An air-gap installation brings k3s and its images along.
        let isAirGapped = lab.tasks.contains {
            $0.runs && $0["dest"].contains { $0.contains("k3s/agent/images") }
        }
        let found = DownloadedHosts(
            by: lab.tasks,
            images: lab.images.filter { !images.builds($0) }
                + (images.registries + images.packageHosts).map { "\($0)/any" },
            installsK3s: lab.installs.k3s && !isAirGapped)
        let others = found.others.filter { !hosts.flatMap(\.aliases).contains($0) }
        var lines = ["# Plays reach nothing outside the sandbox, unless you list it here."]
        lines +=
            found.wellKnown.isEmpty
            ? ["# downloads:", "#   hosts: [apt, github, pypi.org, files.pythonhosted.org]"]
            : ["downloads:", "  hosts: \(YAMLText.list(found.wellKnown))"]
        if !others.isEmpty {
            lines.append(
                "# Your plays also name these. Add those that are not production's: \(YAMLText.list(others))")
        }
        return lines.joined(separator: "\n")
    }

    private var ansible: String {
        func key(_ name: String, _ value: String?, else example: String) -> String {
            value.map { "\(name): \(YAMLText.quoted($0))" } ?? "# \(name): \(example)"
        }
        let forKernels = lab.tasks.filter { $0.kernelWork != nil }.map(\.label).distinct
        let lockouts = lab.tasks.filter { $0.locksOut(lab.users) }.map(\.label).distinct
        let pip = lab.ansible.pip
        var lines = [
            key("version", lab.ansible.version, else: "2.19.15")
                + "  # Of ansible-core. Without it the host's is used.",
            "pip: \(YAMLText.list(pip))  # Python packages that your plays need on the operator's side."
                + (pip.first?.hasPrefix("ansible") == true ? " `ansible` has the common collections." : ""),
            key("config", lab.configuration, else: "ansible.cfg"),
            key("requirements", lab.project.requirements.first, else: "requirements.yml"),
        ]
        let leftOut = (lockouts + preparation.replaced).distinct
        if !lockouts.isEmpty { lines.append("# \(lockouts.inWords) would remove the sandbox's SSH key.") }
        if !preparation.replaced.isEmpty {
            lines.append("# \(preparationFile) takes the place of \(preparation.replaced.inWords).")
        }
        if !leftOut.isEmpty { lines.append("leaveOut: \(YAMLText.list(leftOut))") }
        if !forKernels.isEmpty, !needsVMs {
            lines.append(
                "# These tasks need a kernel. Leave them out, or run on VMs with `needs: [own-kernel]`.")
            lines.append("# leaveOut: \(YAMLText.list(leftOut + forKernels))")
        }
        return Self.mapping("ansible", lines)
    }

    private var playbooks: String {
        let chosen = lab.playbooks.chosen
        let others = lab.playbooks.others
        let found = others.isEmpty ? "None was found" : "Found: \(others.joined(separator: ", "))"
        let todo = "TODO: the playbooks that build the lab, in their order. \(found)"
        var lines = ["playbook: \(chosen.isEmpty ? YAMLText.quoted(todo) : YAMLText.list(chosen))"]
        if !chosen.isEmpty, !others.isEmpty { lines.append("# Also found: \(others.inWords)") }
        lines.append(
            "\(lab.secrets.isEmpty ? "# " : "")vars: \(standInsFile)  # Values in place of the secrets that Ansible Vault holds."
        )
        return lines.map { "      \($0)" }.joined(separator: "\n")
    }

    private static func mapping(_ key: String, _ lines: [String]) -> String {
        (["\(key):"] + lines).joined(separator: "\n  ")
    }

    var standIns: String {
        "# Made-up values in place of your secrets. Change one if a play needs it in a certain form.\n"
            + lab.secrets.map { "\($0): stand-in-for-\($0)\n" }.joined()
    }

    static let printsRelease = #". /etc/os-release; echo "$VERSION_CODENAME""#

    var parity: String {
        let system = lab.system.derivative?.name
        return """
            # How the sandbox differs from production. Every verdict repeats this.
            components:
              - component: machines
                prod: \(YAMLText.quoted("the hosts of \(lab.inventory.path)" + (system.map { ", with \($0)" } ?? "")))
                kind: substitution
                here: {name: Debian machines in a sandbox, version: \(lab.system.release), observe: '\(Self.printsRelease)'}
                reason: a drill must not touch the real ones
                cannotShow: [faults of hardware, how long things take in production\(system.map { ", what only \($0) has" } ?? "")]

            """ + lab.servers.map(\.parity).joined()
                + (preparation.missingPackages.isEmpty ? "" : MissingPackages.parity)
    }

    /// The map, with a waiver for each section that has no drill yet.
    var map: String {
        Self.map(
            rows: [MapDraft.row(name, sections[0], drill: drill)],
            waivers: sections.dropFirst().map { MapDraft.waiver(name, $0) })
    }

    /// The drills come last, so that a row which is added at the end of the file is a drill's.
    static func map(rows: [String], waivers: [String] = []) -> String {
        """
        # Recovery map

        A section of the runbook that no drill follows is waived here, with the reason and the last day of the waiver.

        \(MapDraft.waiversHead)
        \(waivers.map { $0 + "\n" }.joined())
        Which drill follows which section, for which classes of change it counts, and how much time and data it may lose.
        The last four columns are written by `drillctl map update`.

        | profile | section | drill | cases | change classes | recovery budget | loss budget | section sha256 | last verdict | date | recovery |
        |---|---|---|---|---|---|---|---|---|---|---|
        \(rows.map { $0 + "\n" }.joined())
        """
    }

    static let emptySection = "The service is down"
    static let emptyRunbook = """
        # Recovery

        ## \(emptySection)

        1. Write here what brings it back.

           ```sh
           false
           ```

        """
}
