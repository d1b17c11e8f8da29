import JobWatching
import Machines
import Runbooks
import Surveys

/// The services, probes and stores on a lab's machines that worked when they were tried.
struct WorkingParts {
    private let lab: LabAccess
    private var sites = SiteProbes()
    /// The units that only do some work after a boot, and then end by themselves.
    private var ending: [FoundService] = []
    private(set) var contents = LabContents()
    /// The services that ran when the plays ended, but did not come back after the reboot that followed.
    private(set) var notBooted: [FoundService] = []

    /// Surveys a lab, and tries what it finds; `started` are the units that the plays start.
    init(_ lab: LabAccess, started: [String]) async throws {
        self.lab = lab
        for service in FoundService.all(in: try await lab.survey(), started: started) {
            if try await lab.succeeds(service.probe, within: .seconds(60)) {
                contents.services.append(service)
            } else {
                contents.gaps.append("\(service.label) does not become healthy")
            }
        }
        // Survey again: the ports and databases of the services are open only now that they are healthy.
        let survey = try await lab.survey()
        let udpPorts = try await UDPPort.all(in: lab)
        try await leaveOutWhatEnds(besidesServersOf: survey, and: udpPorts)
        contents.probes = contents.services.map { ($0.label, $0.probe.yaml) }
        for port in survey.items(.port).sorted(by: { $0.label < $1.label }) { try await addProbe(of: port) }
        contents.gaps += sites.gaps + udpPorts.map(\.gap)
        for machine in lab.machines where !contents.services.contains(where: { $0.machine == machine }) {
            contents.probes.append(("ssh on \(machine)", LabCommand("ssh \(machine) true").yaml))
        }
        try await contents.addStores(foundBy: StoreSearch(survey: survey, machines: lab.machines), in: lab)
        try await findCrash()
        for machine in lab.machines { try await findWhatDidNotBoot(on: machine, started: started) }
        contents.firstDrills = [powerCut]
    }

    /// Watches each unit without a port for a while, and leaves it out if it ends, as a one-time job at boot does.
    private mutating func leaveOutWhatEnds(besidesServersOf survey: LabSurvey, and udpPorts: [UDPPort])
        async throws
    {
        let ofTCP = survey.items(.port).map {
            FoundService(unit: $0.about["unit", default: ""], on: $0.place)
        }
        let servers = ofTCP + udpPorts.compactMap(\.unit)
        for service in contents.services
        where service.isUnit && !service.isStock && !servers.contains(service) {
            guard try await !lab.succeeds(service.keepsRunning) else { continue }
            contents.services.removeAll { $0 == service }
            ending.append(service)
            contents.gaps.append("\(service.label) ends by itself, so it gets no probe")
        }
    }

    private mutating func addProbe(of port: LabSurvey.Item) async throws {
        let program = port.about["program", default: ""]
        guard !FoundService.stock.contains(program), !program.hasPrefix("systemd-") else { return }
        let name = "port \(port.name) on \(port.place)"
        let found = await sites.probes(of: port, in: lab)
        contents.probes += found
        guard found.first?.name != name else { return }
        let socket = LabCommand("ss -Hltn sport = :\(port.name) | grep LISTEN", on: port.place)
        guard try await lab.succeeds(socket) else {
            return contents.gaps.append("\(port.label) does not stay open")
        }
        contents.probes.append((name, socket.yaml))
    }

    /// Finds the services that did not come back in the reboot that ends the build of a lab.
    ///
    /// Without this, the power cut drill would pass although those services stay down.
    private mutating func findWhatDidNotBoot(on machine: String, started: [String]) async throws {
        var stopped = started.map { FoundService(unit: $0, on: machine) }
        for manager in ["docker", "podman"] {
            let list = LabCommand("\(manager) ps --all --format '{{.Names}}' || true", on: machine)
            stopped += try await lab.output(of: list).split(separator: "\n").map {
                FoundService(name: String($0), machine: machine, manager: manager)
            }
        }
        for service in stopped where !contents.services.contains(service) && !ending.contains(service) {
            guard try await !lab.succeeds(service.probe), try await lab.succeeds(service.start) else {
                continue
            }
            // A service that ends by itself is a job, such as a migration, and does not count.
            if try await lab.succeeds(service.probe, within: .seconds(10)),
                try await !lab.succeeds(service.probe.negated, within: .seconds(5))
            {
                notBooted.append(service)
            }
            _ = try await lab.succeeds(service.stop)
        }
    }

    private mutating func findCrash() async throws {
        for service in contents.services where try await lab.succeeds(service.restartsItself) {
            guard try await !lab.succeeds(service.hasRestarted) else { continue }
            let keys = [
                "inject: \(service.crash)", "confirm: {\(service.hasRestarted.keys), history: true}",
                "healsItself: it has a restart policy",
            ]
            contents.crash = DraftedDrill(
                name: ProjectDraft.drill(titled: "\(service.stem) crashes"), caseName: "killed", keys: keys)
            return
        }
    }

    /// The drill that any lab can begin with.
    private var powerCut: DraftedDrill {
        var keys = [
            "inject: {use: machine.power-cut, target: all}",
            "confirm: {use: machine.unreachable, target: all}",
        ]
        if !notBooted.isEmpty {
            keys +=
                ["prepare:  # The plays start these, but a boot does not."]
                + notBooted.map { "  - \($0.start.yaml)" }
            keys += ["expect:"] + notBooted.map { "  - \($0.probe.yaml)" }
        }
        return DraftedDrill(name: "PowerCut", caseName: "all machines", keys: keys)
    }
}
