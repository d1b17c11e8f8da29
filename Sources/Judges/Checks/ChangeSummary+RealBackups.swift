import Surveys

extension ChangeSummary {
    /// Returns the names of the drills that would restore the changed data from a real backup; nil if there are none.
    func realBackupDrills(in record: CaseRecord) -> [String]? {
        guard let drills = record.change?.realBackupDrills, !drills.isEmpty,
            let parts = record.survey?.harmlessEffects?.kept.data.parts
        else { return nil }
        let touched = drills.filter { name, targets in
            // A fault such as `dropdb shop` does not say what it destroys, so its drill may restore any data.
            let restored = parts.contains(where: targets.touches) ? targets : Targets(allOf: parts)
            return !restoringDrills(among: [name: restored]).isEmpty
        }
        return touched.isEmpty ? nil : touched.keys.sorted()
    }
}

extension Targets {
    /// Creates targets that cover all of the given data.
    fileprivate init(allOf parts: [LabData.Part]) {
        self.init()
        machines = Set(parts.flatMap(\.files).map(\.machine))
        databases[""] = Set(parts.compactMap(\.database))
    }
}
