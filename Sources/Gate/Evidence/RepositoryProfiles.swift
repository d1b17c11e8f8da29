import Evidence
import Runbooks
import StrictYAML

/// Reads the profiles of a commit.
extension Repository {
    /// The names of the folders in `Fixtures/` and `drills/`.
    func profiles(at commit: String) throws(GateError) -> [String] {
        try (names(in: "Fixtures", at: commit) + names(in: "drills", at: commit)).map {
            String($0.drop { $0 != "/" }.dropFirst())
        }
    }

    /// Where a profile's files are.
    func profile(_ name: String, at commit: String) -> ProfileMaterials {
        ProfileMaterials(profile: name) { try? text($0, at: commit) }
    }

    /// Where a profile's runbook is and how it is read, which its manifest may say.
    ///
    /// - Throws: `YAMLError` if the manifest is there and does not say that properly.
    func runbookSettings(of profile: String, at commit: String) throws -> RunbookSettings {
        let path = "\(self.profile(profile, at: commit).folder)/\(ProfileMaterials.manifest)"
        guard let text = try text(path, at: commit),
            let entry = try YAMLNode(parsing: text, file: path).entries().first(where: { $0.key == "runbook" }
            )
        else { return RunbookSettings() }
        return try RunbookSettings(entry.value)
    }

    /// A profile's runbook, read as its drills read it; nil if there is no such file.
    func runbook(of profile: String, at commit: String, lineEnding: String = "\n") throws -> Runbook? {
        let settings = try runbookSettings(of: profile, at: commit)
        let path = self.profile(profile, at: commit).path(settings.path)
        return try text(path, at: commit).map {
            try Runbook(text: $0.replacing("\n", with: lineEnding), name: path, settings: settings)
        }
    }
}
