import Foundation

extension Checkout {
    /// The profile to use when none is named or chosen.
    package static let defaultProfile = "cluster"

    /// The file in which `drillctl use` remembers a choice; git ignores it.
    private var choiceFile: String {
        "\(kind == .repository ? Snapshot.original(of: profiles) : stateFolder)/.drill-profile"
    }
    private var profiles: String { "\(path)/\(kind == .repository ? "drills" : "Fixtures")" }

    /// The names of all profiles, sorted: the folders with a manifest.
    package var profileNames: [String] {
        let files = FileManager.default
        return ((try? files.contentsOfDirectory(atPath: profiles)) ?? []).sorted().filter { name in
            files.fileExists(atPath: "\(profiles)/\(name)/\(ProfileManifest.fileName)")
        }
    }

    /// The folder of a profile.
    ///
    /// - Throws: ``DrillError`` with the names of those there are.
    package func folder(ofProfile name: String) throws -> String {
        guard profileNames.contains(name) else {
            if name == "lab", kind != .repository {
                throw DrillError(
                    "profile `lab` is gone: run `drillctl use cluster`, and replace any PROFILE=lab by PROVIDER=qemu "
                        + "to drill on three VMs")
            }
            throw DrillError(
                "there is no profile `\(name)` in \(profiles)", lastSeen: "profiles: \(profileNames)",
                next: "choose one of these")
        }
        return "\(profiles)/\(name)"
    }

    /// The profile that DRILL_PROFILE names, else the one that was remembered, else ``defaultProfile``.
    ///
    /// A user's own repository has no default profile, so its first profile is used instead.
    package func chosenProfile(environment: [String: String] = ProcessInfo.processInfo.environment) -> String
    {
        let remembered = try? String(contentsOfFile: choiceFile, encoding: .utf8)
        return [environment["DRILL_PROFILE"], remembered?.trimmingCharacters(in: .whitespacesAndNewlines)]
            .compactMap(\.self).first { !$0.isEmpty } ?? (kind == .repository ? profileNames.first : nil)
            ?? Self.defaultProfile
    }

    /// Remembers the profile to use when none is named; nil forgets the choice.
    package func remember(profile name: String?) throws {
        guard let name else {
            guard FileManager.default.fileExists(atPath: choiceFile) else { return }
            return try FileManager.default.removeItem(atPath: choiceFile)
        }
        _ = try project(ofProfile: name).folder(ofProfile: name)
        try FileManager.default.createDirectory(atPath: stateFolder, withIntermediateDirectories: true)
        try "\(name)\n".write(toFile: choiceFile, atomically: true, encoding: .utf8)
    }
}
