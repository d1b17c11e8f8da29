/// The services of a healthy lab that are missing after a boot.
package struct BootLosses: Codable, Sendable, Equatable {
    /// The labels of the services that are not set up to start at boot, such as a disabled unit.
    ///
    /// Such a service may be missing after a recovery, but only if its machine has booted during the case.
    package private(set) var neverStarted: Set<String> = []
    /// The labels of the services that are set up to start at boot, but did not run when the booted lab was surveyed.
    ///
    /// They may only be slow. So a boot does not excuse them if they are missing after a recovery.
    package private(set) var late: [String] = []

    init() {}

    init(from running: LabSurvey, to booted: LabSurvey) {
        let missing = Self.missingServices(from: running, to: booted)
        let enabledUnits = running.items(.unit).filter { $0.states.contains(.startsAtBoot) }
        let enabledLabels = Set(enabledUnits.map(\.label))
        // A port or a server has no setting for the boot, so `shouldStart` judges it by the units and containers of its
        // machine. Those must be in `neverStarted` by then, so they come first.
        for kind in [LabSurvey.Kind.unit, .timer, .container, .workload, .port, .server] {
            for service in missing where service.kind == kind {
                if shouldStart(service, enabledUnits: enabledLabels) {
                    late.append(service.label)
                } else {
                    neverStarted.insert(service.label)
                }
            }
        }
        late.sort()
    }

    /// Returns the services that ran before the boot and do not run after it.
    private static func missingServices(from running: LabSurvey, to booted: LabSurvey) -> [LabSurvey.Item] {
        let bootedItems = booted.itemsByID
        return running.items.filter { old in
            guard old.kind.starts else { return false }
            guard let new = bootedItems[old.id] else { return !booted.mayLack(old, unlike: running) }
            guard !new.hasEndedByItself else { return false }
            return ItemComparison(old: old, new: new).changes.contains(where: \.isNotStarted)
        }
    }

    /// Whether a service is set up to start at boot.
    private func shouldStart(_ service: LabSurvey.Item, enabledUnits: Set<String>) -> Bool {
        let place = service.place
        switch service.kind {
        case .unit, .timer:
            return service.states.contains(.startsAtBoot)
        case .container:
            return ["always", "unless-stopped"].contains(service.facts["restart policy"])
        case .port:
            // A port needs an enabled unit. It may also belong to a container on its machine that never starts.
            let unit = "\(place): unit \(service.about["unit"] ?? "")"
            let hasStoppedContainer = neverStarted.contains { $0.hasPrefix("\(place): container") }
            return enabledUnits.contains(unit) && !hasStoppedContainer
        default:
            // A server or a workload may depend on any other service in its place, so each of those must start.
            let hasStoppedService = neverStarted.contains { $0.hasPrefix("\(place): ") }
            return !hasStoppedService
        }
    }

    mutating func add(_ other: BootLosses) {
        neverStarted.formUnion(other.neverStarted)
        late = Set(late + other.late).sorted()
    }

    /// Whether an item is one of the missing services, or is the data of such a service.
    func includes(_ item: LabSurvey.Item) -> Bool {
        if excuses(item) || late.contains(item.label) { return true }
        guard let server = item.server else { return false }
        return late.contains(server)
    }

    /// Whether an item may be missing once its machine has booted.
    func excuses(_ item: LabSurvey.Item) -> Bool {
        guard !neverStarted.isEmpty else { return false }
        if neverStarted.contains(item.label) { return true }
        // The tables of a server that never starts cannot be read, so they may be missing too. Its files, which are the
        // items with a `trace`, must still exist.
        guard item.trace == nil, let server = item.server else { return false }
        return neverStarted.contains(server)
    }
}
