import DrillEngine
import DrillManifest
import Machines
import StrictYAML

/// A case of a manifest, with its actions and probes decoded.
struct ManifestCase: Sendable {
    let entry: ProfileManifest.CaseEntry
    let backup: [any Action]
    let prepare: [any Action]
    let inject: [any Action]
    let confirm: [ConfirmProbe]
    let expect: HealthCheck
    /// The case as the engine lists it.
    let declared: DrillCase

    /// Decodes a case of a drill; `shared` are the capabilities that every case of the profile needs.
    init(
        _ entry: ProfileManifest.CaseEntry, drill: String, needs shared: Set<Capability>,
        components: Components
    ) throws {
        self.entry = entry
        backup = try entry.backup.map(components.action)
        prepare = try entry.prepare.map(components.action)
        inject = try entry.inject.map(components.action)
        confirm = try entry.confirm.map { try ConfirmProbe($0, components) }
        expect = HealthCheck(
            probes: try entry.expect.enumerated().map { ("expectation \($0 + 1)", try components.probe($1)) })
        let named = try entry.needs.map { try $0.choice("capability", of: Capability.self) }
        let needs = (backup + prepare + inject).reduce(shared.union(named)) { $0.union($1.needs) }
        let details: [(String, [String])] = [
            ("backup: ", backup.map(\.summary)), ("before: ", prepare.map(\.summary)),
            ("", inject.map { "\($0.summary) on \($0.target)" }), ("seen by ", confirm.map(\.probe.summary)),
            ("keeps working: ", entry.keepsWorking.sorted()),
            ("may lose writes since the backup: ", entry.allowedLoss.sorted()),
            ("needs ", needs.map(\.rawValue).sorted()),
            ("heals by itself: ", entry.healsItself.map { [$0] } ?? []),
        ]
        declared = DrillCase(
            drill: drill, name: entry.name, needs: needs,
            details: details.filter { !$1.isEmpty }.map { $0 + $1.joined(separator: ", ") },
            healsItself: entry.healsItself != nil)
    }
}
