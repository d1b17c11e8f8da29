import Surveys

extension ChangeSummary {
    /// Returns the drills that restore the changed data from a backup of production; nil if there are none.
    func realBackupDrills(in record: CaseRecord) -> [String]? {
        guard let drills = record.change?.realBackupDrills, !drills.isEmpty else { return nil }
        guard let dataBeforeChange = record.survey?.harmlessEffects?.kept.data else { return nil }
        let allData = dataBeforeChange.parts
        var names: [String] = []
        for (name, targets) in drills {
            // A fault may be a shell command such as `dropdb shop`, from which we cannot tell which data it damages.
            // Then assume that its drill restores all data.
            let isDamagedDataKnown = allData.contains(where: targets.touches)
            let restoredData = isDamagedDataKnown ? targets : Targets(allOf: allData)
            if restoresChangedData(drill: name, targets: restoredData) { names.append(name) }
        }
        return names.isEmpty ? nil : names.sorted()
    }

    private func restoresChangedData(drill: String, targets: Targets) -> Bool {
        let matchingDrills = restoringDrills(among: [drill: targets])
        return !matchingDrills.isEmpty
    }
}

extension Targets {
    fileprivate init(allOf parts: [LabData.Part]) {
        self.init()
        machines = Set(parts.flatMap(\.files).map(\.machine))
        let anyMachine = ""
        databases[anyMachine] = Set(parts.compactMap(\.database))
    }
}
