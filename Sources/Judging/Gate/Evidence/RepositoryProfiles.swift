import Evidence
import Runbooks
import StrictYAML

extension Repository {
    /// Returns the profiles' names, which are the names in `Fixtures/` and `drills/`; `drills/prod` gives `prod`.
    func profiles(at commit: String) throws(GateError) -> [String] {
        let paths = try names(in: "Fixtures", at: commit) + names(in: "drills", at: commit)
        return paths.map { path in
            let fromSlash = path.drop { character in character != "/" }
            return String(fromSlash.dropFirst())
        }
    }

    func profile(_ name: String, at commit: String) -> ProfileMaterials {
        ProfileMaterials(profile: name) { try? text($0, at: commit) }
    }

    /// Reads the `runbook` settings of a profile's manifest; returns the defaults if it has no manifest or no such key.
    ///
    /// - Throws: `YAMLError` if the manifest or these settings are invalid.
    func runbookSettings(of profile: String, at commit: String) throws -> RunbookSettings {
        let path = "\(self.profile(profile, at: commit).folder)/\(ProfileMaterials.manifest)"
        guard let text = try text(path, at: commit) else { return RunbookSettings() }
        let entries = try YAMLNode(parsing: text, file: path).entries()
        guard let entry = entries.first(where: { $0.key == "runbook" }) else { return RunbookSettings() }
        return try RunbookSettings(entry.value)
    }

    /// Reads a profile's runbook at a commit, in the same way as a drill reads it; nil if the runbook does not exist.
    func runbook(of profile: String, at commit: String, lineEnding: String = "\n") throws -> Runbook? {
        let settings = try runbookSettings(of: profile, at: commit)
        let path = self.profile(profile, at: commit).path(settings.path)
        guard let text = try text(path, at: commit) else { return nil }
        return try Runbook(text: text.replacing("\n", with: lineEnding), name: path, settings: settings)
    }
}
