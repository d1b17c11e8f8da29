import Boundary
import DrillEngine
import DrillLab
import DrillManifest
import Foundation
import Machines
import Operator
import Runbooks
import StrictYAML

/// The runbook, the map and the profile that `runbook check` is asked about, as far as they can be found.
struct RunbookCheckInput {
    let runbook: Runbook
    /// The profile's rows of the map; nil if there is no map.
    let rows: [RecoveryMap.Row]?
    let profile: CheckedProfile
    /// Which sections must be drillable; it depends on the kind of file that the user named.
    let question: CheckAnswer.Question

    /// Judges every section.
    func judgement() async throws -> RunbookJudgement {
        try await RunbookJudgement(of: runbook, rows: rows, profile: profile)
    }

    init(path: String?, profile named: String?, manifest file: String?, map: String?) throws {
        let folder = file.map { URL(filePath: $0).standardizedFileURL.deletingLastPathComponent().path }
        let found = try? Checkout(from: folder ?? FileManager.default.currentDirectoryPath)
        let document = try file.map { try YAMLNode(contentsOf: $0) }
        // A file with a `runbook` key alone has settings to try, and describes no profile.
        let isProfile = try document?.entries().contains { $0.key != "runbook" } == true
        let name =
            named ?? (isProfile ? folder.map { URL(filePath: $0).lastPathComponent } : nil)
            ?? found?.chosenProfile() ?? Settings.current.profile ?? Checkout.defaultProfile
        let checkout = found?.project(ofProfile: name)

        var described: Profile?
        if let document, let folder, isProfile {
            described = try Profile(
                name: name, manifest: ProfileManifest(document, folder: folder), collections: "")
        } else {
            described = try checkout?.profile(named: name, as: Settings(variables: [:]))
        }

        let isSettings = path.map { $0.hasSuffix(".yml") || $0.hasSuffix(".yaml") } == true
        let beside = try (isSettings ? path : isProfile ? nil : file).map(Self.settings)
        guard
            let markdown = (isSettings ? nil : path) ?? beside?.path ?? described?.runbookPath
        else {
            throw DrillError(
                "there is no runbook to check here",
                next: "name the runbook's file, or name its profile with --manifest")
        }
        let own = described?.runbookSettings ?? RunbookSettings()
        var tried = beside?.settings
        tried?.inheritLab(from: own)
        let lent = path == nil ? own : described.map { own.lent(from: $0.runbookPath, to: markdown) } ?? own
        runbook = try Runbook(contentsOf: markdown, settings: tried ?? lent)
        question =
            tried?.namesSections == true
            ? .drillsWithSections : path == nil && tried == nil ? .everyDrill : .everySection

        let near = folder.map { "\($0)/RECOVERY_MAP.md" }.flatMap {
            FileManager.default.fileExists(atPath: $0) ? $0 : nil
        }
        rows = try (map ?? near ?? checkout?.recoveryMap).map {
            try RecoveryMap(contentsOf: $0).rows(profile: name)
        }
        profile = try Self.checked(described)
    }

    private static func settings(in file: String) throws -> (path: String, settings: RunbookSettings) {
        let settings = try RunbookSettings(YAMLNode(contentsOf: file).anyMapping().require("runbook"))
        return ("\(URL(filePath: file).deletingLastPathComponent().relativePath)/\(settings.path)", settings)
    }

    private static func checked(_ described: Profile?) throws -> CheckedProfile {
        try (described?.checked(cache: try? Cache.standard()) ?? CheckedProfile())
            .with(
                manualSteps: described?.manualSteps() ?? .empty, production: described?.production() ?? .lab)
    }
}
