import DrillKit
import DrillTesting
import Testing

/// Every drill of a manifest that has no suite here, so that a new one needs no Swift.
///
/// What it breaks, and when it fails, stands in the manifest: `drillctl explain` shows it.
struct OtherDrills {
    private static let suites = [
        "BadCertificates", "BadCommit", "BadMigration", "BadNetwork", "BadPlay", "BadPolicy", "DatabaseDrop",
        "DatastoreLoss", "DiskFull", "DiskTrouble", "GitDamage", "NodeKill", "NodeLoss", "PowerCut",
        "StorageCorruption",
        "TotalLoss", "VaultSeal", "VolumeLoss",
    ]

    @Test("A section of the runbook", arguments: try DrillCase.ofDrills(except: suites))
    func aSectionOfTheRunbook(_ one: DrillCase) async throws { try await drill(one) }
}
