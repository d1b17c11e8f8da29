import DrillManifest
import Evidence
import Foundation
import Runbooks

/// Computes the digests of a drill's inputs (``Material``) at a commit, to compare them with those in verdicts.
extension Repository {
    /// Computes those digests of a drill's inputs that need only git's list of files, and not the files' contents.
    ///
    /// They are ``Material/modes``, ``Material/image``, ``Material/drill`` and ``Material/harness``.
    /// ``subjects(at:profile:)`` computes the digests that need the contents.
    func materials(at commit: String, profile name: String) throws(GateError) -> [Material: String] {
        let partDigests = profile(name, at: commit).digests(ofCommit: try files(at: commit))
        return Material.digests(ofParts: partDigests)
    }

    /// Computes those digests of a drill's inputs that need the contents of files, such as the playbooks.
    ///
    /// A verdict's record calls such digests its "subjects". They are computed here in the same way as during a drill.
    func subjects(at commit: String, profile name: String) throws(GateError) -> [Material: String] {
        let profile = self.profile(name, at: commit)
        var inputDigests: [Material: String] = [:]
        inputDigests[.plays] = try digestOfPlays(of: profile, at: commit)
        let parity = try contents("\(profile.folder)/parity.yml", at: commit)
        inputDigests[.parity] = parity.map { SourceDigest.of(content: $0) } ?? "none"
        // A user's repository lacks the source files of drillctl, so its version number identifies it instead.
        if profile.isUsers { inputDigests[.harness] = PackageVersion.digest }
        if let runbook = try? runbookSettings(of: name, at: commit), !runbook.files.isEmpty {
            inputDigests[.runbookFiles] = try digestOfFiles(of: runbook, in: profile, at: commit)
        }
        return inputDigests
    }

    private func digestOfPlays(of profile: ProfileMaterials, at commit: String) throws(GateError) -> String {
        try preloadYAML(at: commit)
        let paths = try regularFiles(at: commit).map(\.path)
        let labFiles = try LabFiles(of: profile, inProject: paths, links: links(at: commit)) { path in
            try? text(path, at: commit)
        }
        // The verdicts may depend on more than the profile's usual files, such as a Markdown file that a playbook reads.
        let dependencies = Set(labFiles.binding().map(profile.path))
        let digestsByPath = try digests(at: commit) { path in
            dependencies.contains(path) || profile.contains(path)
        }
        return SourceDigest.of(digestsByPath)
    }

    /// `runbook.files` must not be empty.
    private func digestOfFiles(of runbook: RunbookSettings, in profile: ProfileMaterials, at commit: String)
        throws(GateError) -> String
    {
        let pathsInProject = runbook.filesFromManifest.map(profile.plainPath)
        let digestsByPath = try digests(at: commit) { path in
            path.lies(in: pathsInProject) && !path.contains("/__pycache__/")
        }
        // Find the runbook's folder from its first file, whose path is known in two forms. For example,
        // `docs/bin/restore` (from the project) minus `bin/restore` (from the runbook) gives `docs/`.
        let runbookFolder = pathsInProject[0].dropLast(runbook.files[0].count)
        // A drill computes this digest with paths relative to the runbook's folder, so the gate must do the same.
        let digestsByRelativePath = digestsByPath.map { path, digest in
            (String(path.dropFirst(runbookFolder.count)), digest)
        }
        return SourceDigest.of(Dictionary(uniqueKeysWithValues: digestsByRelativePath))
    }

    /// The targets of a commit's symbolic links, by their paths.
    func links(at commit: String) throws(GateError) -> [String: String] {
        var links: [String: String] = [:]
        let symbolicLinkMode = "120000"
        for link in try files(at: commit) where link.mode == symbolicLinkMode {
            // Git stores a link's target as the link's content.
            links[link.path] = try text(link.path, at: commit)
        }
        return links
    }

    /// The files of a commit, except symbolic links and submodules.
    ///
    /// A drill leaves those two kinds out of its digests, so the gate must do the same.
    func regularFiles(at commit: String) throws(GateError) -> [Git.File] {
        // Git gives a regular file the mode 100644, or 100755 if it is executable.
        try files(at: commit).filter { $0.mode.hasPrefix("100") }
    }

    /// The SHA-256 of some regular files, by path.
    private func digests(at commit: String, where isWanted: (String) -> Bool) throws(GateError)
        -> [String: String]
    {
        try digests(of: regularFiles(at: commit).map(\.path).filter(isWanted), at: commit)
    }
}
