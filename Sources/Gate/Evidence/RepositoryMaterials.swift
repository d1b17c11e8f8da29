import Evidence
import Foundation
import Runbooks

/// Computes the digests of a commit's materials, to compare them with those of verdicts.
extension Repository {
    /// Digests of the materials that are compared by git's ids instead of a statement's digests.
    func materials(at commit: String, profile: String) throws(GateError) -> [Material: String] {
        let files = try files(at: commit)
        let profile = self.profile(profile, at: commit)
        var materials: [Material: String] = [:]
        for material in Material.comparedByID {
            let own = files.filter { material.holds($0.path, profile: profile) }
            let ids =
                material == .modes
                ? own.filter { $0.mode != "100644" }.map { file in
                    // No digest of contents covers a link's target or a submodule's commit.
                    (file.path, file.mode == "100755" ? String(file.mode) : "\(file.mode) \(file.id)")
                }
                : own.map { ($0.path, "\($0.mode) \($0.id)") }
            materials[material] = SourceDigest.of(Dictionary(ids) { first, _ in first })
        }
        return materials
    }

    /// Digests of the plays, the parity manifest and the runbook's files, computed as in the evidence of verdicts.
    ///
    /// A user's own repository does not hold the harness, so there this program's version stands for it.
    func subjects(at commit: String, profile name: String) throws(GateError) -> [Material: String] {
        let profile = self.profile(name, at: commit)
        let markdown = try markdownInputs(of: profile, at: commit)
        let plays = try digests(at: commit) { profile.contains($0) || markdown.contains($0) }
        let parity = try contents("\(profile.folder)/parity.yml", at: commit)
        var subjects: [Material: String] = [
            .plays: profile.digest(of: plays),
            .parity: parity.map { SourceDigest.of(content: $0) } ?? "none",
        ]
        if profile.isUsers { subjects[.harness] = PackageVersion.digest }
        if let runbook = try? runbookSettings(of: name, at: commit), !runbook.files.isEmpty {
            let places = runbook.filesFromManifest.map(profile.plainPath)
            let files = try digests(at: commit) { $0.lies(in: places) && !$0.contains("/__pycache__/") }
            let folder = places[0].dropLast(runbook.files[0].count)
            let beside = files.map { (String($0.key.dropFirst(folder.count)), $0.value) }
            subjects[.runbookFiles] = SourceDigest.of(Dictionary(uniqueKeysWithValues: beside))
        }
        return subjects
    }

    /// The Markdown files that a profile's lab may read.
    func markdownInputs(of profile: ProfileMaterials, at commit: String) throws(GateError) -> Set<String> {
        guard profile.isUsers else { return [] }
        var links: [String: String] = [:]
        for link in try files(at: commit) where link.mode == "120000" {
            links[link.path] = String(decoding: try git("cat-file", "blob", link.id), as: UTF8.self)
        }
        let worthReading = try paths(at: commit, containing: ".md")
        return profile.markdownInputs(among: try regularFiles(at: commit).map(\.path), links: links) {
            worthReading.contains($0) ? try? text($0, at: commit) : nil
        }
    }

    /// The regular files of a commit; drills digest no others.
    func regularFiles(at commit: String) throws(GateError) -> [(path: String, mode: Substring, id: String)] {
        try files(at: commit).filter { $0.mode.hasPrefix("100") }
    }

    /// The SHA-256 of some regular files, by path.
    private func digests(at commit: String, where isWanted: (String) -> Bool) throws(GateError) -> [String:
        String]
    {
        let wanted = try regularFiles(at: commit).filter { isWanted($0.path) }
        let digests = try blobs(wanted.map(\.id)).map(SourceDigest.of(content:))
        return Dictionary(zip(wanted.map(\.path), digests)) { $1 }
    }

    /// All files of a commit, with links and submodules.
    func files(at commit: String) throws(GateError) -> [(path: String, mode: Substring, id: String)] {
        try git("ls-tree", "-r", "-z", "--full-tree", commit).split(separator: 0).compactMap { entry in
            // MODE TYPE ID<tab>PATH
            let parts = String(decoding: entry, as: UTF8.self).split(separator: "\t", maxSplits: 1)
            let fields = parts.first?.split(separator: " ") ?? []
            guard parts.count == 2, fields.count == 3 else { return nil }
            return (String(parts[1]), fields[0], String(fields[2]))
        }
    }
}
