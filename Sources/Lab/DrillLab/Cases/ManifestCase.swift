import DrillManifest
import FaultsAndProbes
import Machines
import StrictYAML

/// A case of a manifest, with its actions and probes decoded.
package struct ManifestCase: Sendable {
    let entry: ProfileManifest.CaseEntry
    let backup: [any Action]
    let prepare: [any Action]
    let inject: [any Action]
    let confirm: [ConfirmProbe]
    let expect: HealthCheck
    package let realBackups: [RealBackupEntry]
    /// The case as the engine lists it.
    package let declared: DrillCase

    /// Whether its allowed loss comes from a backup's age, and not from a replica's lag.
    var losesWritesSinceBackup: Bool {
        !entry.allowedLoss.isEmpty && !(backup.isEmpty && realBackups.isEmpty)
    }

    /// Decodes a case of a drill; `shared` are the capabilities that every case of the profile needs.
    init(
        _ entry: ProfileManifest.CaseEntry, drill: ProfileManifest.DrillEntry, needs shared: Set<Capability>,
        components: Components
    ) throws {
        self.entry = entry
        backup = try entry.backup.map(components.action)
        prepare = try entry.prepare.map(components.action)
        inject = try entry.inject.map(components.action)
        let written = try entry.confirm.map { try ConfirmProbe($0, components) }
        confirm =
            inject.flatMap(\.confirmations)
            + (written.isEmpty ? inject.compactMap { ($0 as? PowerCutAction)?.usualConfirmation } : written)
        guard !confirm.isEmpty else {
            throw entry.inject[0].error("nothing would detect this fault; give the case a `confirm`")
        }
        realBackups = try entry.realBackups.map(RealBackupEntry.init)
        expect = HealthCheck(
            probes: try entry.expect.enumerated().map { ("expectation \($0 + 1)", try components.probe($1)) })
        let named = try entry.needs.map {
            try $0.choice("capability", among: Capability.allCases.map(\.rawValue) + [ResourceLimits.name])
        }
        let actions = backup + prepare + inject
        let needs = actions.reduce(shared.union(named.compactMap(Capability.init))) { $0.union($1.needs) }
        let needsLimits = named.contains(ResourceLimits.name) || actions.contains(where: \.needsLimits)
        let details: [(String, [String])] = [
            ("restores the newest real ", realBackups.map(\.pattern)),
            ("backup: ", backup.map(\.summary)), ("before: ", prepare.map(\.summary)),
            ("", inject.map { "\($0.summary) on \($0.target)" }), ("seen by ", confirm.map(\.probe.summary)),
            ("keeps working: ", entry.keepsWorking.sorted()),
            (
                backup.isEmpty ? "may lose its last writes: " : "may lose writes since the backup: ",
                entry.allowedLoss.sorted()
            ),
            ("may discard writes since the fault: ", entry.discards.sorted()),
            ("may differ: ", entry.mayDiffer),
            ("needs ", needs.map(\.rawValue).sorted() + (needsLimits ? [ResourceLimits.name] : [])),
            ("heals by itself: ", entry.healsItself.map { [$0] } ?? []),
        ]
        var declared = DrillCase(
            drill: drill.name, name: entry.name, needs: needs,
            details: details.filter { !$1.isEmpty }.map { $0 + $1.joined(separator: ", ") },
            healsItself: entry.healsItself != nil)
        declared.needsLimits = needsLimits
        declared.readsRealBackups = !realBackups.isEmpty
        declared.night = entry.night
        declared.mayDiffer = entry.mayDiffer
        declared.skipRestart = drill.skipRestart
        self.declared = declared
    }
}
