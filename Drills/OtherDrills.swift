import DrillKit
import DrillTesting
import Testing

private let suites = [
    "BadCertificates", "BadCommit", "BadMigration", "BadNetwork", "BadPlay", "BadPolicy", "DatabaseDrop",
    "DatastoreLoss", "DiskFull", "GitDamage", "NodeKill", "NodeLoss", "PowerCut",
    "VaultSeal", "VolumeLoss",
]

/// Every drill of a manifest that has no suite here, so that a new one needs no Swift.
///
/// What it breaks, and when it fails, stands in the manifest: `drillctl explain` shows it.
@Suite(.skipped(unless: { try !DrillCase.ofDrills(except: suites).isEmpty }))
struct OtherDrills {
    @Test("A section of the runbook", arguments: try DrillCase.ofDrills(except: suites))
    func aSectionOfTheRunbook(_ one: DrillCase) async throws { try await drill(one) }
}
