import Boundary
import DrillComponents
import DrillEngine
import DrillManifest
import Foundation
import Machines
import Runbooks
import StrictYAML

/// Adds probes, stores and drills to the manifest of a built-in base, from the lab that is up.
///
/// It only adds keys that the manifest lacks, and rows that the map lacks.
struct ClusterCompletion {
    private let profile: ManifestProfile
    private let project: Checkout
    private let lab: RunningLab
    private let original: String

    private var manifestFile: String { "\(profile.folder)/\(ProfileManifest.fileName)" }

    /// Nil unless a profile has a base and no drills, and its lab is up.
    init?(of name: String, in repository: String) throws {
        let (folder, file) = ("drills/\(name)", "drills/\(name)/\(ProfileManifest.fileName)")
        guard let text = HostFiles.text("\(repository)/\(file)"),
            let manifest = try? ProfileManifest(folder: "\(repository)/\(folder)", name: file),
            manifest.base != nil, try manifest.document.anyMapping()["drills"] == nil
        else { return nil }
        project = Checkout(path: repository)
        profile = try ManifestProfile(name: name, manifest: manifest, collections: project.ansibleCollections)
        guard let lab = try RunningLab(of: profile) else { return nil }
        (self.lab, original) = (lab, text)
    }

    /// - Parameter found: The page that seems to be the runbook; one that the manifest names comes first.
    func write(runbook found: RunbookChoice?) async throws -> NewProject.Result {
        Reporter.shared.tell("reading the lab \(lab.id), and trying probes, stores and backups on it …")
        let tried = try await Reporter.shared.preparing("trying the lab") { [lab] in
            try await TriedCluster(lab)
        }
        let (manifest, map) = (profile.manifest, try RecoveryMap(contentsOf: project.recoveryMap))
        let procedures = try manifest.hasRunbook ? profile.runbook().procedures : found?.procedures ?? []
        let draft = ClusterDrills(
            for: tried, worker: lab.machines.dropFirst().last, usesVault: profile.gitOps?.usesVault == true,
            procedures: procedures.filter(\.hasSteps), rows: map.rows(profile: profile.name))
        var result = NewProject.Result(notes: tried.gaps.map { "not covered: \($0)" } + draft.notes)
        var text = original.hasSuffix("\n") ? original : original + "\n"
        for (key, lines) in keys(for: tried, draft, runbook: found?.path) where !lines.isEmpty {
            if try manifest.document.anyMapping()[key] == nil {
                text += "\n\(key):\n" + lines.map { "  \($0)\n" }.joined()
            } else {
                result.notes +=
                    ["you have written `\(key)` yourself; it would have been:"] + lines.map { "  \($0)" }
            }
        }
        text += "\ndrills:\n" + draft.drills.map(\.yaml).joined()
        result.choices = [
            "probes: \(tried.probes.map(\.name).joined(separator: ", "))",
            "stores: \(tried.data.isEmpty ? "none was found" : tried.data.map(\.label).joined(separator: ", "))",
        ]
        result.choices += draft.drills.map { "drill \($0.name): \($0.section)" }
        guard HostFiles.text(manifestFile) == original else {
            throw DrillError(
                "\(manifestFile) was edited in the meantime, so it was not changed",
                next: "run `drillctl init` again")
        }
        for (file, text) in [
            (manifestFile, text), (project.recoveryMap, try self.map(map, for: draft, procedures)),
        ]
        where HostFiles.text(file) != text {
            try HostFiles.write(text, to: file)
            result.written.append(project.relativePath(of: file))
        }
        return result
    }

    private func keys(for tried: TriedCluster, _ draft: ClusterDrills, runbook: String?) -> [(
        String, [String]
    )] {
        func block(_ key: String, _ lines: [String]) -> [String] {
            lines.isEmpty ? [] : ["\(key):"] + lines.map { "  \($0)" }
        }
        let page = profile.manifest.hasRunbook ? nil : runbook
        let settings =
            block("sections", draft.sequences.map { "\($0): \(ProjectDraft.list($1))" })
            + block("steps", draft.rules.map { "- \($0)" })
        return [
            (
                "runbook",
                (page.map { ["path: \(ProjectDraft.quoted($0))", "reading: wide"] } ?? []) + settings
            ),
            ("probes", tried.probes.map { "\($0): \($1)" }),
            ("stores", tried.data.map { "\($0.name): \($0.yaml)" }),
        ]
    }

    /// The map's text with a row for each new drill, and a waiver for each section that has neither.
    private func map(_ map: RecoveryMap, for draft: ClusterDrills, _ procedures: [Runbook.Procedure]) throws
        -> String
    {
        let (name, rows) = (profile.name, map.rows(profile: profile.name))
        let new = draft.drills.filter { !rows.map(\.drill).contains($0.name) }.map {
            MapDraft.row(
                name, $0.section, drill: $0.name, case: $0.caseName, classes: $0.classes, loss: $0.lossBudget)
        }
        let covered = draft.drills.map(\.section) + rows.map(\.section) + map.waivers.map(\.section)
        let waivers = procedures.map(\.title).filter { !covered.contains($0) }.map {
            MapDraft.waiver(name, $0)
        }
        var lines = try String(contentsOfFile: project.recoveryMap, encoding: .utf8).components(
            separatedBy: "\n")
        for (column, added) in [("recovery budget", new), ("waived until", waivers)] {
            guard let head = lines.firstIndex(where: { $0.hasPrefix("|") && $0.has(column) }) else {
                continue
            }
            lines.insert(contentsOf: added, at: lines[head...].prefix { $0.hasPrefix("|") }.endIndex)
        }
        return lines.joined(separator: "\n")
    }
}
