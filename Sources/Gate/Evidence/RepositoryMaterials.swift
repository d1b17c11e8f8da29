import DrillManifest
import Evidence
import Foundation
import Runbooks

/// Computes the digests of a commit's materials, to compare them with the digests that verdicts record.
extension Repository {
    /// Computes the digests of the materials that are compared by git's object ids, such as the image and the harness.
    func materials(at commit: String, profile name: String) throws(GateError) -> [Material: String] {
        let partDigests = profile(name, at: commit).digests(ofCommit: try files(at: commit))
        return Material.digests(ofParts: partDigests)
    }

    /// Computes the digests of the plays, the parity manifest and the runbook's files in the same way as a drill does.
    ///
    /// A user's repository does not contain the harness, so the version of this program is used as its digest.
    func subjects(at commit: String, profile name: String) throws(GateError) -> [Material: String] {
        let profile = self.profile(name, at: commit)
        var subjects: [Material: String] = [:]
        subjects[.plays] = try digestOfPlays(of: profile, at: commit)
        let parity = try contents("\(profile.folder)/parity.yml", at: commit)
        subjects[.parity] = parity.map { SourceDigest.of(content: $0) } ?? "none"
        if profile.isUsers { subjects[.harness] = PackageVersion.digest }
        if let runbook = try? runbookSettings(of: name, at: commit), !runbook.files.isEmpty {
            subjects[.runbookFiles] = try digestOfFiles(of: runbook, in: profile, at: commit)
        }
        return subjects
    }

    private func digestOfPlays(of profile: ProfileMaterials, at commit: String) throws(GateError) -> String {
        try preloadYAML(at: commit)
        let paths = try regularFiles(at: commit).map(\.path)
        let lab = try LabFiles(of: profile, inProject: paths, links: links(at: commit)) { path in
            try? text(path, at: commit)
        }
        let boundPaths = Set(lab.binding().map(profile.path))
        let plays = try digests(at: commit) { boundPaths.contains($0) || profile.contains($0) }
        return profile.digest(of: plays)
    }

    /// Computes the digest of the files that a runbook's steps may call; `runbook.files` must not be empty.
    private func digestOfFiles(of runbook: RunbookSettings, in profile: ProfileMaterials, at commit: String)
        throws(GateError) -> String
    {
        let places = runbook.filesFromManifest.map(profile.plainPath)
        let files = try digests(at: commit) { $0.lies(in: places) && !$0.contains("/__pycache__/") }
        // A drill names these files relative to the runbook's folder, so that folder is removed from each path.
        let runbookFolder = places[0].dropLast(runbook.files[0].count)
        let relative = files.map { path, digest in (String(path.dropFirst(runbookFolder.count)), digest) }
        return SourceDigest.of(Dictionary(uniqueKeysWithValues: relative))
    }

    /// The targets of a commit's symbolic links, by their paths.
    func links(at commit: String) throws(GateError) -> [String: String] {
        var links: [String: String] = [:]
        for link in try files(at: commit) where link.mode == "120000" {
            links[link.path] = try text(link.path, at: commit)
        }
        return links
    }

    /// The regular files of a commit, without symbolic links and submodules, which drills leave out of their digests.
    func regularFiles(at commit: String) throws(GateError) -> [Git.File] {
        try files(at: commit).filter { $0.mode.hasPrefix("100") }
    }

    /// The SHA-256 of some regular files, by path.
    private func digests(at commit: String, where isWanted: (String) -> Bool) throws(GateError)
        -> [String: String]
    {
        let wanted = try regularFiles(at: commit).filter { isWanted($0.path) }
        let digests = try blobs(wanted.map(\.id)).map(SourceDigest.of(content:))
        return Dictionary(zip(wanted.map(\.path), digests)) { _, last in last }
    }
}
