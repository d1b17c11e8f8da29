import Surveys

extension ChangeSummary {
    /// Returns the drills that destroy data, of which the change has touched none; nil if there are none.
    ///
    /// A drill is left out if the survey does not show which data it destroys, or if it destroys a whole machine.
    func drillsOfUntouchedData(in record: CaseRecord) -> [String]? {
        guard let drills = record.change?.drills, let data = record.survey?.harmlessEffects?.kept.data
        else { return nil }
        let untouched = drills.filter { name, targets in
            let destroysOnlyData = targets.machines.isEmpty && data.parts.contains(where: targets.touches)
            return destroysOnlyData && restoringDrills(among: [name: targets]).isEmpty
        }
        return untouched.isEmpty ? nil : untouched.keys.sorted()
    }
}
