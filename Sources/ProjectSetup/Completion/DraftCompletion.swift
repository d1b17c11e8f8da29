import Boundary
import DrillComponents
import DrillEngine
import DrillManifest
import Foundation
import Machines
import Runbooks
import StrictYAML

/// Fills in the TODOs of a drafted manifest from the lab that is up.
///
/// It replaces only text that is still exactly as `init` drafted it.
struct DraftCompletion {
    private let profile: ManifestProfile
    private let project: Checkout
    private let lab: RunningLab
    private var manifest: String
    private var result = NewProject.Result()

    private var manifestFile: String { "\(profile.folder)/\(ProfileManifest.fileName)" }

    /// Nil unless a profile has TODOs, and its lab is up.
    init?(of name: String, in repository: String) throws {
        let (folder, file) = ("drills/\(name)", "drills/\(name)/\(ProfileManifest.fileName)")
        guard let text = HostFiles.text("\(repository)/\(file)"), text.has("\"TODO: a command") else {
            return nil
        }
        let project = Checkout(path: repository)
        // A draft that no longer fits the repository is written again.
        guard
            let profile = try? ManifestProfile(
                name: name, manifest: ProfileManifest(folder: "\(repository)/\(folder)", name: file),
                collections: project.ansibleCollections),
            let lab = try RunningLab(of: profile)
        else { return nil }
        (self.profile, self.project, self.lab, manifest) = (profile, project, lab, text)
    }

    mutating func write() async throws -> NewProject.Result {
        Reporter.shared.tell("reading the lab \(lab.id), and trying probes, stores and faults on it …")
        let original = manifest
        let store = lab.machines.map(ProjectDraft.openStore).first(where: manifest.has)
        let started = try await PlayCheck(of: profile, cache: .standard()).startedUnits
        let tried = try await Reporter.shared.preparing("trying the lab") { [lab] in
            try await TriedLab(lab, started: started, triesStores: store != nil)
        }
        result.notes = tried.gaps.map { "not covered: \($0)" }
        if manifest.has(ProjectDraft.openProbe) {
            let new = tried.probes.filter { !profile.manifest.probes.map(\.key).contains($0.name) }
            manifest.replace(
                ProjectDraft.openProbe, with: new.map { "  \($0.name): \($0.command.yaml)\n" }.joined())
            result.choices.append("probes: \(new.map(\.name).joined(separator: ", "))")
        }
        if let store {
            let own = profile.manifest.stores.map(\.key).filter { $0 != "data" }
            let new = tried.data.filter { !own.contains($0.name) }
            manifest.replace(store, with: new.map { "  \($0.name): \($0.yaml)\n" }.joined())
            if new.isEmpty, own.isEmpty { manifest.replace("\nstores:\n", with: "\nstores: {}\n") }
            result.choices.append(
                "stores: \(new.isEmpty ? "none was found" : new.map(\.label).joined(separator: ", "))")
        }
        let others = try await addDrills(for: tried)
        guard HostFiles.text(manifestFile) == original else {
            throw DrillError(
                "\(manifestFile) was edited in the meantime, so it was not changed",
                next: "run `drillctl init` again")
        }
        for (file, text) in [(manifestFile, manifest)] + others where HostFiles.text(file) != text {
            try HostFiles.write(text, to: file)
            result.written.append(project.relativePath(of: file))
        }
        return result
    }

    /// Puts the first drills in the place of the drafted one; returns the other files that change, with their texts.
    private mutating func addDrills(for tried: TriedLab) async throws -> [(String, String)] {
        let (map, runbook) = (try RecoveryMap(contentsOf: project.recoveryMap), try profile.runbook())
        let (rows, name) = (map.rows(profile: profile.name), profile.name)
        guard let row = rows.first(where: { $0.cases == [ProjectDraft.firstCase] }),
            profile.manifest.drills.first(where: { $0.name == row.drill })?.cases.count == 1,
            let drafted = lab.machines.map({ ProjectDraft.openDrill(row.drill, on: $0) }).first(
                where: manifest.has),
            !manifest.has(drafted + "    "),
            HostFiles.text(project.recoveryMap)?.has(MapDraft.row(name, row.section, drill: row.drill))
                == true
        else {
            result.notes.append(
                "no drill was added, since you have edited the drafted one or its row in RECOVERY_MAP.md")
            return []
        }
        let isNew = HostFiles.text(runbook.path) == ProjectDraft.emptyRunbook
        let waivers = map.waivers.filter {
            HostFiles.text(project.recoveryMap)?.has(MapDraft.waiver(name, $0.section, until: $0.until))
                == true
        }
        let open = ([row.section] + waivers.map(\.section)).compactMap {
            try? runbook.section(titled: $0, drill: $0, case: nil)
        }
        let first = try await FirstDrills(
            for: tried, sections: isNew ? nil : open.filter { !$0.steps.isEmpty })
        let drills = first.drills.filter {
            $0.name == row.drill || !profile.manifest.drills.map(\.name).contains($0.name)
        }
        manifest.replace(drafted, with: drills.map(\.yaml).joined())
        result.choices.append("drills: \(drills.map(\.name).joined(separator: ", "))")
        result.notes += first.notes

        let played = drills.map(\.section)
        let newRows = drills.map {
            MapDraft.row(
                name, $0.section, drill: $0.name, case: $0.caseName, classes: $0.classes, loss: $0.lossBudget)
        }
        var text = try String(contentsOfFile: project.recoveryMap, encoding: .utf8)
        text.replace(MapDraft.row(name, row.section, drill: row.drill), with: newRows.joined(separator: "\n"))
        for waiver in waivers where played.contains(waiver.section) {
            text.replace(MapDraft.waiver(name, waiver.section, until: waiver.until) + "\n", with: "")
        }
        let unplayed = (first.newSections.isEmpty ? [row.section] : first.newSections.map(\.title)).filter {
            !played.contains($0)
        }
        text.replace(
            MapDraft.waiversHead,
            with: MapDraft.waiversHead + unplayed.map { "\n" + MapDraft.waiver(name, $0) }.joined())
        let page = "# Recovery\n" + first.newSections.map { "\n## \($0.title)\n\n\($0.text)\n" }.joined()
        return [(project.recoveryMap, text)] + (first.newSections.isEmpty ? [] : [(runbook.path, page)])
    }
}
