import Basics
import Evidence
import Runbooks

/// A change that, as `Apply` has measured, reaches only apps, and so needs no drill that restores other data.
struct AppRelease {
    private let profile: String
    private let namespaces: [String]
    private let drillsOfUntouchedData: [String]
    /// The names of the changed files and images.
    private let names: [String]

    /// Returns nil unless `check` is an `Apply` that counts, and has found that only apps have changed.
    init?(_ check: RequiredRun, changing paths: [String]) {
        guard check.isApply, let change = check.countedVerdict?.change, let apps = change.onlyApps
        else { return nil }
        profile = check.profile
        namespaces = apps
        drillsOfUntouchedData = change.drillsOfUntouchedData ?? []
        names = paths.map(\.fileName) + (change.images ?? []).map(\.name)
    }

    /// Whether the release cannot alter the drill's result; `commands` are those of its section, if they are known.
    func spares(_ drill: RequiredRun, whoseSectionRuns commands: String?) -> Bool {
        guard drill.profile == profile, drillsOfUntouchedData.contains(drill.drill), let commands else {
            return false
        }
        // `Apply` does not follow the runbook, so it has not tried what the section takes from the release.
        return !names.contains(where: commands.contains) && !mayRunInApp(commands)
    }

    /// Whether a command starts a program in a pod, and does not plainly name another namespace.
    private func mayRunInApp(_ commands: String) -> Bool {
        commands.replacing("\\\n", with: " ").split(whereSeparator: "\n;|&".contains).contains { command in
            // What follows `--` belongs to the program in the pod.
            let words = command.split(whereSeparator: \.isWhitespace).prefix { $0 != "--" }
            guard words.dropFirst().contains(where: { $0 == "exec" || $0.hasPrefix("--from=cronjob/") })
            else { return false }
            let namespace = words.joined(separator: " ")
                .firstMatch(of: /\ (?:-n ?|--namespace[ =])([a-z0-9-]+)(?: |$)/)?.1
            return namespace.map { namespaces.contains(String($0)) } ?? true
        }
    }
}
