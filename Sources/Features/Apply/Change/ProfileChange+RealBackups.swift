import DrillLab
package import Surveys

extension ProfileChange {
    package var realBackupDrills: [String: Targets] {
        let cases = before.cases.filter { !$0.realBackups.isEmpty }
        // `apply --after` runs only the first such case of a drill.
        return Dictionary(cases.map { ($0.declared.drill, $0.targets) }) { first, _ in first }
    }
}
