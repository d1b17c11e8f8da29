import DrillComponents
import Runbooks

/// The drills that any lab can begin with: the power is cut, a service is killed, and a store's data is deleted.
struct FirstDrills {
    struct Drill {
        let name: String
        let section: String
        let caseName: String
        /// The lines of its case, after the name.
        var keys: [String]
        var classes = "ansible, recovery"
        var lossBudget = "0 writes"

        var yaml: String {
            "  \(name):\n    cases:\n      - name: \(ProjectDraft.quoted(caseName))\n"
                + keys.map { "        \($0)\n" }.joined()
        }
    }

    private(set) var drills: [Drill] = []
    private(set) var notes: [String] = []
    /// The sections to start from, for a repository without a runbook.
    private(set) var newSections: [(title: String, text: String)] = []

    private let tried: TriedLab
    /// The user's sections that have no drill yet; nil if there is no runbook.
    private let open: [Section]?

    init(for tried: TriedLab, sections: [Section]?) async throws {
        (self.tried, open) = (tried, sections)
        addPowerCut()
        try await addKill()
        addDeletion()
    }

    private mutating func addPowerCut() {
        var keys = [
            "inject: {use: machine.power-cut, target: all}",
            "confirm: {use: machine.unreachable, target: all}",
        ]
        if !tried.notBooted.isEmpty {
            keys +=
                ["prepare:  # The plays start these, but a boot does not."]
                + tried.notBooted.map { "  - \($0.start.yaml)" }
            keys += ["expect:"] + tried.notBooted.map { "  - \($0.probe.yaml)" }
            notes.append(
                "a boot does not start \(tried.notBooted.map(\.label).inWords), so PowerCut will fail")
        }
        drills.append(
            Drill(name: "PowerCut", section: Runbook.noSection, caseName: "all machines", keys: keys))
    }

    private mutating func addKill() async throws {
        for service in tried.services {
            let own = open?.first {
                $0.source.lowercased().has(service.stem.lowercased()) && !Self.restores($0)
            }
            // Without `ssh`, nothing could be tried or recovered any more.
            guard service.name != "ssh", open == nil || own != nil, try await tried.survivesKill(of: service)
            else { continue }
            let title = own?.title ?? "\(service.stem) is down"
            if own == nil {
                newSections.append(
                    (title, "Start it:\n\n```sh\nssh \(service.machine) sudo \(service.start.script)\n```"))
            }
            let keys = ["inject: \(service.kill.yaml)", "confirm: \(service.probe.negated.yaml)"]
            return drills.append(
                Drill(name: name(for: title), section: title, caseName: "killed", keys: keys))
        }
        for service in tried.services where try await tried.lab.succeeds(service.restartsItself) {
            guard try await !tried.lab.succeeds(service.hasRestarted) else { continue }
            let keys = [
                "inject: \(service.crash)", "confirm: {\(service.hasRestarted.keys), history: true}",
                "healsItself: it has a restart policy",
            ]
            return drills.append(
                Drill(
                    name: name(for: "\(service.stem) crashes"), section: Runbook.noSection,
                    caseName: "killed", keys: keys))
        }
        notes.append("not covered: no service is killed, since none has a section or a restart policy")
    }

    private mutating func addDeletion() {
        notes += tried.data.filter { $0.backup == nil }.map { "no backup was found for \($0.label)" }
        let all = tried.data.filter { $0.backup != nil } + tried.data.filter { $0.backup == nil }
        if open == nil { newSections += all.map { (Self.title(for: $0), Self.sectionToWrite(for: $0)) } }
        let written = all.compactMap { data in
            open?.first { Self.restores($0) && data.isCopied(by: $0.source) }.map {
                (data: data, title: $0.title)
            }
        }.first
        guard let data = written?.data ?? all.first else { return }
        let title = written?.title ?? Self.title(for: data)
        var drill = Drill(
            name: name(for: title), section: written == nil && open != nil ? Runbook.noSection : title,
            caseName: "data deleted", keys: ["inject: \(data.deletion)"], classes: "storage")
        if let backup = data.backup {
            let stores = all.filter { $0.backup?.yaml == backup.yaml }.map(\.name)
            drill.keys =
                ["backup: \(backup.yaml)"] + drill.keys + ["allowedLoss: \(ProjectDraft.list(stores))"]
            drill.lossBudget = "24 h"
            notes.append(
                "\(drill.name) may lose 24 h of data; put the time between your backups into RECOVERY_MAP.md")
        }
        if written == nil {
            notes.append(
                "\(drill.name) will fail until you write its restore\(open == nil ? "" : ", and name that section in RECOVERY_MAP.md")"
            )
        }
        drills.append(drill)
    }

    private func name(for title: String) -> String {
        let name = ProjectDraft.drill(titled: title)
        return drills.contains { $0.name == name } ? "\(name)\(drills.count + 1)" : name
    }

    private static func restores(_ section: Section) -> Bool {
        section.source.lowercased().has(anyOf: ["restor", "restaur", "backup", "dump"])
    }

    private static func title(for data: FoundData) -> String { "\(data.name) has lost its data" }

    private static func sectionToWrite(for data: FoundData) -> String {
        let backup =
            data.backup == nil
            ? "No backup was found for this data. Add one to your plays first."
            : "A scheduled job seems to back this data up."
        return
            "\(backup) Write its restore here.\n\n```sh\necho 'The restore is not written yet.' >&2; false\n```"
    }
}
