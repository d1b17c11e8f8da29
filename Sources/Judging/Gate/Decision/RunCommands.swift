import Basics
import Evidence

/// The commands that supply the missing verdicts one by one, as `drillctl gate --run` does at once.
enum RunCommands {
    private static let keyHint =
        ", with a key of \(GateConfiguration.keysFolder) (docs/reference/evidence.md)"

    /// `base` is the revision that the commands pass to `--base`.
    static func all(for decision: Decision, under configuration: GateConfiguration, base: String)
        -> [String]
    {
        // List the controls before the drills. A run of drills saves the hash of the newest control's record, so that
        // the gate can notice if that record is deleted later. This protects only the controls that have already run.
        var lines = decision.drills(needing: [.control, .signedControl]).map(controlCommand)
        let toRun = decision.drills(needing: [.drill, .signedDrill])
        for profile in Set(toRun.map(\.profile)).sorted() {
            let drills = toRun.filter { $0.profile == profile }
            lines += applyCommands(
                for: drills.filter(\.isApply), in: profile, base: base, under: configuration.policy)
            lines += drillCommands(for: drills.filter { !$0.isApply }, in: profile, under: configuration)
        }
        return lines
    }

    /// Cases with the same `--after DRILL` share one command, and so do all cases without `--after`.
    private static func applyCommands(
        for checks: [RequiredRun], in profile: String, base: String, under policy: Policy
    )
        -> [String]
    {
        let changeCases = checks.flatMap { $0.cases(needing: [.drill, .signedDrill]) }.map(\.changeCase)
        let afterOptions: [String?] = changeCases.map(\.afterDrill).distinct
        return afterOptions.map { afterDrill in
            var line = "commit everything, then: drillctl apply --base \(base) --profile \(profile)"
            if let afterDrill { line += " --after \(afterDrill)" }
            let casesOfCommand = changeCases.filter { $0.afterDrill == afterDrill }
            // Only with this option does the plain case get all checks.
            let needsBadNight = casesOfCommand.contains {
                $0.variant != nil || ($0 == .plain && policy.badNightOfApplyMustPass)
            }
            if needsBadNight { line += " --bad-night" }
            return line
        }
    }

    private static func drillCommands(
        for drills: [RequiredRun], in profile: String, under configuration: GateConfiguration
    ) -> [String] {
        guard !drills.isEmpty else { return [] }
        var command = runCommand(for: drills, in: profile, under: configuration)
        let needsKey = drills.flatMap(\.cases).contains { $0.needs(anyOf: [.signedDrill]) }
        if needsKey { command += keyHint }
        var lines = ["commit everything, then: \(command)"]
        // The command may skip a case. For example, containers cannot run a case that
        // needs VMs.
        let hasRunbookDrill = drills.contains { $0.section != nil }
        if hasRunbookDrill {
            lines.append("if that lists a case as not run, also run the command that it names for the case")
        }
        return lines
    }

    private static func runCommand(
        for drills: [RequiredRun], in profile: String, under configuration: GateConfiguration
    ) -> String {
        let names = drills.map(\.drill)
        let needsBadNight = drills.flatMap(\.missing).contains(where: \.isVariant)
        let isUsersProfile = configuration.usersProfiles[profile] != nil
        if isUsersProfile {
            let command = "drillctl run \(names.joined(separator: " ")) --profile \(profile)"
            return needsBadNight ? command + " --bad-night" : command
        }
        var command = "make drill FILTER='\(names.joined(separator: "|"))' PROFILE=\(profile)"
        if needsBadNight { command += " BAD_NIGHT=1" }
        return command
    }

    private static func controlCommand(for drill: RequiredRun) -> String {
        // `--new` forces a new run. Otherwise the command could reuse an old result that the gate has rejected.
        var line =
            "commit everything, then: drillctl mutate \(drill.drill) --only empty --new --profile \(drill.profile)"
        let casesThatCanHaveControl = drill.cases.filter { !$0.isVariant }
        let casesWithoutControl = drill.cases(needing: [.control, .signedControl])
        let areAllMissing = casesWithoutControl.count == casesThatCanHaveControl.count
        // Without `--case`, the command runs the controls of all cases.
        if !areAllMissing { line += casesWithoutControl.map(caseOption).joined() }
        let needsKey = !drill.cases(needing: [.signedControl]).isEmpty
        if needsKey { line += keyHint }
        return line
    }

    private static func caseOption(for drillCase: RequiredRun.Case) -> String {
        " --case \(drillCase.name.quotedForShell)"
    }
}

extension String {
    /// The text as one word of a command.
    var quotedForShell: String {
        wholeMatch(of: /[\w.\/-]+~?/) != nil ? self : "'\(replacing("'", with: #"'\''"#))'"
    }
}

extension Decision {
    fileprivate func drills(needing remedies: Set<Obstacle.Remedy>) -> [RequiredRun] {
        drills.filter { !$0.cases(needing: remedies).isEmpty }
    }
}

extension RequiredRun {
    fileprivate func cases(needing remedies: Set<Obstacle.Remedy>) -> [Case] {
        cases.filter { $0.needs(anyOf: remedies) }
    }
}
