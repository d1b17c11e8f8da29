import Surveys

extension ChangeSummary {
    /// Returns the names of the drills that would restore the changed data from a real backup; nil if there are none.
    func realBackupDrills(in record: CaseRecord) -> [String]? {
        guard let drills = record.change?.realBackupDrills, !drills.isEmpty,
            let allData = record.survey?.harmlessEffects?.kept.data.parts
        else { return nil }
        var names: [String] = []
        for (name, targets) in drills {
            // The data that a fault like `dropdb shop` damages is unknown. So its drill counts as restoring all data.
            let namesItsData = allData.contains(where: targets.touches)
            let restoredData = namesItsData ? targets : Targets(allOf: allData)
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
