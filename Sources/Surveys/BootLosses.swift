/// The services of a healthy lab that are missing after a boot.
package struct BootLosses: Codable, Sendable, Equatable {
    /// The labels of the services that nothing starts, such as a disabled unit.
    ///
    /// Only a boot excuses their absence.
    package private(set) var neverStarted: Set<String> = []
    /// The labels of the services that should have started.
    ///
    /// Nothing excuses their absence.
    package private(set) var late: [String] = []

    init() {}

    init(from running: LabSurvey, to booted: LabSurvey) {
        let later = booted.itemsByID
        let missing = running.items.filter { old in
            old.kind.starts && later[old.id]?.hasEndedByItself != true
                && later[old.id].map {
                    ItemComparison(old: old, new: $0).changes.contains(where: \.isNotStarted)
                }
                    ?? !booted.mayLack(old, unlike: running)
        }
        let enabled = Set(running.items(.unit).filter { $0.states.contains(.startsAtBoot) }.map(\.label))
        // Ports and servers come last, since they go with a unit or a container.
        for kind in [LabSurvey.Kind.unit, .timer, .container, .workload, .port, .server] {
            for item in missing where item.kind == kind {
                func lacks(_ what: String) -> Bool {
                    neverStarted.contains { $0.hasPrefix("\(item.place): \(what)") }
                }
                let shouldStart =
                    switch kind {
                    case .unit, .timer: item.states.contains(.startsAtBoot)
                    case .container: ["always", "unless-stopped"].contains(item.facts["restart policy"])
                    case .port:
                        enabled.contains("\(item.place): unit \(item.about["unit"] ?? "")")
                            && !lacks("container")
                    default: !lacks("")
                    }
                if shouldStart { late.append(item.label) } else { neverStarted.insert(item.label) }
            }
        }
        late.sort()
    }

    mutating func add(_ other: BootLosses) {
        neverStarted.formUnion(other.neverStarted)
        late = Set(late + other.late).sorted()
    }

    /// Whether an item is one of the missing services, or is the data of such a service.
    func includes(_ item: LabSurvey.Item) -> Bool {
        excuses(item) || late.contains(item.label) || item.server.map(late.contains) == true
    }

    /// Whether an item may be missing once its machine has booted.
    func excuses(_ item: LabSurvey.Item) -> Bool {
        !neverStarted.isEmpty
            && (neverStarted.contains(item.label)
                || item.trace == nil && item.server.map(neverStarted.contains) == true)
    }
}
