/// The services of a healthy lab that are missing after a boot.
package struct BootLosses: Codable, Sendable, Equatable {
    /// The labels of the services that are not set up to start at boot, such as a disabled unit.
    ///
    /// Such a service may be missing after a recovery, but only if its machine has booted during the case.
    package private(set) var neverStarted: Set<String> = []
    /// The labels of the services that are set up to start at boot, but did not run in the survey after the boot.
    ///
    /// Perhaps they are just slow to start. So a case gets no excuse if one of them is missing after the recovery.
    package private(set) var late: [String] = []

    init() {}

    init(from running: LabSurvey, to booted: LabSurvey) {
        let missing = Self.missingServices(from: running, to: booted)
        let enabledUnits = running.items(.unit).filter { $0.states.contains(.startsAtBoot) }
        let enabledLabels = Set(enabledUnits.map(\.label))
        // Units and containers come first, because the result for a port or a server depends on theirs.
        for kind in [LabSurvey.Kind.unit, .timer, .container, .workload, .port, .server] {
            for service in missing where service.kind == kind {
                if isSetUpToStart(service, enabledUnitLabels: enabledLabels) {
                    late.append(service.label)
                } else {
                    neverStarted.insert(service.label)
                }
            }
        }
        late.sort()
    }

    private static func missingServices(from running: LabSurvey, to booted: LabSurvey) -> [LabSurvey.Item] {
        let bootedItems = booted.itemsByID
        return running.items.filter { old in
            let isService = old.kind.starts
            guard isService else { return false }
            guard let new = bootedItems[old.id] else {
                let mayOnlyBeUnread = booted.mayLack(old, unlike: running)
                return !mayOnlyBeUnread
            }
            // A program that has exited with status 0 did start.
            guard !new.hasEndedByItself else { return false }
            return ItemComparison(old: old, new: new).changes.contains(where: \.isNotStarted)
        }
    }

    private func isSetUpToStart(_ service: LabSurvey.Item, enabledUnitLabels: Set<String>) -> Bool {
        let place = service.place
        switch service.kind {
        case .unit, .timer:
            return service.states.contains(.startsAtBoot)
        case .container:
            return ["always", "unless-stopped"].contains(service.facts["restart policy"])
        case .port:
            let unit = "\(place): unit \(service.about["unit"] ?? "")"
            // A unit such as Docker opens ports for containers. If any container of this machine does not start at boot,
            // this may be its port, which then stays closed.
            let hasStoppedContainer = neverStarted.contains { $0.hasPrefix("\(place): container") }
            return enabledUnitLabels.contains(unit) && !hasStoppedContainer
        default:
            // A database server or a workload may need any other service on the same machine.
            let hasStoppedService = neverStarted.contains { $0.hasPrefix("\(place): ") }
            return !hasStoppedService
        }
    }

    mutating func add(_ other: BootLosses) {
        neverStarted.formUnion(other.neverStarted)
        late = Set(late + other.late).sorted()
    }

    /// Whether an item is one of the services that were missing after the boot, or is data of one of them.
    func includes(_ item: LabSurvey.Item) -> Bool {
        let belongsToServiceThatNeverStarts = excuses(item)
        let belongsToLateService = late.contains { label in label == item.label || label == item.server }
        return belongsToServiceThatNeverStarts || belongsToLateService
    }

    /// Whether an item may be missing after a boot, because its service is not set up to start at boot.
    func excuses(_ item: LabSurvey.Item) -> Bool {
        guard !neverStarted.isEmpty else { return false }
        if neverStarted.contains(item.label) { return true }
        // A stopped database server explains why its tables are missing from a survey. It does not explain missing
        // files, because a survey reads those from the disk.
        let isFileOrFolder = item.hasFileMetadata
        guard !isFileOrFolder, let server = item.server else { return false }
        return neverStarted.contains(server)
    }
}
