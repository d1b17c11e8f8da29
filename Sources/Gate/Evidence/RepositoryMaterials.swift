import DrillManifest
import Evidence
import Foundation
import Runbooks

/// Computes the digests of a commit's materials, to compare them with those of verdicts.
extension Repository {
    /// Digests of the materials that are compared by git's ids instead of a statement's digests.
    func materials(at commit: String, profile: String) throws(GateError) -> [Material: String] {
        Material.ofParts(self.profile(profile, at: commit).digests(ofCommit: try files(at: commit)))
    }

    /// Digests of the plays, the parity manifest and the runbook's files, computed as in the evidence of verdicts.
    ///
    /// A user's own repository does not hold the harness, so there this program's version stands for it.
    func subjects(at commit: String, profile name: String) throws(GateError) -> [Material: String] {
        let profile = self.profile(name, at: commit)
        try preloadYAML(at: commit)
        let lab = try LabFiles(
            of: profile, inProject: regularFiles(at: commit).map(\.path), links: links(at: commit)
        ) {
            try? text($0, at: commit)
        }
        let bound = Set(lab.binding().map(profile.path))
        let plays = try digests(at: commit) { bound.contains($0) || profile.contains($0) }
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

    /// The targets of a commit's symbolic links, by their paths.
    func links(at commit: String) throws(GateError) -> [String: String] {
        var links: [String: String] = [:]
        for link in try files(at: commit) where link.mode == "120000" {
            links[link.path] = try text(link.path, at: commit)
        }
        return links
    }

    /// The regular files of a commit; drills digest no others.
    func regularFiles(at commit: String) throws(GateError) -> [Git.File] {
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
}
