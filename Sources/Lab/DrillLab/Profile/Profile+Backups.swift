import DrillManifest
import Evidence
package import Runbooks

extension Profile {
    /// A warning if production's backup interval exceeds a row's loss budget; nil if it does not, or is not known.
    ///
    /// A drill takes its backup seconds before the fault, so it can meet a loss budget that a nightly backup cannot.
    package func backupWarning(for row: RecoveryMap.Row) -> String? {
        guard let interval = manifest.production.backupEvery,
            cases.contains(where: { $0.declared.drill == row.drill && $0.losesWritesSinceBackup })
        else { return nil }
        if case .seconds(let allowed) = row.lossBudget.measure, interval.seconds <= allowed { return nil }
        return "Production takes a backup every \(interval.asTime), so it would lose more than the "
            + "loss budget of \(row.lossBudget.text)."
    }
}
