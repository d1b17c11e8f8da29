import DrillEngine
package import DrillLab
package import DrillManifest
import Evidence
import Machines
import Runbooks

/// The commit and the digests that a game day's verdicts depend on: if one of them changes, the game day starts over.
package struct GameDayBinding: Sendable, Codable, Equatable {
    /// The commit and the digests, by the name of what they cover.
    var parts: [String: String]

    init(parts: [String: String]) { self.parts = parts }

    /// Reads the parts from a checkout: commit, drills and harness, the map's human columns, and each profile with its
    /// runbook.
    package init(of checkout: Checkout, plan: GameDayPlan, profiles: [Profile]) async throws {
        var harness = CacheKey()
        if !checkout.isSourceOfThisProgram { harness.add("version", string: PackageVersion.number) }
        for name in ["Sources", "Drills", "Scripts", "Package.swift"] where checkout.isSourceOfThisProgram {
            try harness.add(name, fileOrFolder: "\(checkout.path)/\(name)")
        }
        var map = CacheKey()
        for row in plan.rows {
            map.add("\(row.profile) \(row.drill)", string: row.sha256)
        }
        parts = [
            "commit": await Commit(of: checkout).id, "drills and harness": harness.digest,
            "RECOVERY_MAP.md": map.digest,
        ]
        for files in profiles {
            let profile = files.name
            var key = CacheKey()
            // Skip the folder `mine`, because drills see it as empty.
            try key.add(profile, folder: files.folder, except: "mine")
            parts["files of \(profile)"] = key.digest
            parts["plays of \(profile)"] = try checkout.digests(of: files).plays
            parts["runbook of \(profile)"] = try FileDigest.sha256(of: files.runbookPath)
        }
    }

    /// The sorted names of the parts that differ.
    package func differences(from other: GameDayBinding) -> [String] {
        Set(parts.keys).union(other.parts.keys).filter { parts[$0] != other.parts[$0] }.sorted()
    }
}
