import Surveys

extension ChangeSummary {
    /// Returns the names of the drills that would restore the changed data from a real backup; nil if there are none.
    func realBackupDrills(in record: CaseRecord) -> [String]? {
        guard let drills = record.change?.realBackupDrills, !drills.isEmpty,
            let allData = record.survey?.harmlessEffects?.kept.data.parts
        else { return nil }
        var names: [String] = []
        for (name, targets) in drills {
            // A fault may be a shell command such as `dropdb shop`, from which we cannot tell which data it damages.
            // Then assume that its drill restores all data.
            let isDamagedDataKnown = allData.contains(where: targets.touches)
            let restoredData = isDamagedDataKnown ? targets : Targets(allOf: allData)
            let restoresChangedData = !restoringDrills(among: [name: restoredData]).isEmpty
            if restoresChangedData { names.append(name) }
        }
        return names.isEmpty ? nil : names.sorted()
    }
}

extension Targets {
    /// Creates targets that cover all of the given data.
    fileprivate init(allOf parts: [LabData.Part]) {
        self.init()
        machines = Set(parts.flatMap(\.files).map(\.machine))
        let anyMachine = ""
        databases[anyMachine] = Set(parts.compactMap(\.database))
    }
}
