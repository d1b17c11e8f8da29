import Basics
import Evidence

/// Tells the user what to do so that a change passes, with one command or action on each line.
enum NextSteps {
    /// Lists the next steps after a decision.
    ///
    /// - Parameters:
    ///   - digest: The digest of the files that wait for a person's approval; nil if there are none.
    ///   - outcomeDigest: The digest for approving the results of `Apply`; nil if they need no approval.
    ///   - base: The revision that the suggested commands pass to `--base`.
    static func lines(
        for decision: Decision, under configuration: GateConfiguration, digest: String?,
        outcomeDigest: String? = nil, base: String = "BASE"
    ) -> [String] {
        // Until the evidence is repaired, it is unknown what else is missing.
        guard decision.repairs.isEmpty else { return decision.repairs }
        var lines = commands(for: decision, under: configuration, base: base)
        if !lines.isEmpty { lines.append("or add --run to `drillctl gate`, which does all of that") }
        if !decision.drills(needing: [.correction]).isEmpty {
            lines.insert("correct what has lost the data: the change, the runbook or the case", at: 0)
        }
        if !decision.drills(needing: [.productionFacts]).isEmpty {
            lines.insert("name production's facts in the manifest", at: 0)
        }
        if !decision.drills(needing: [.restoreControls]).isEmpty {
            lines.append(
                "restore evidence/mutations; or move it away, and run the controls and the drills again")
        }
        if !decision.drills(needing: [.realComponentOrGrant]).isEmpty {
            lines.append(
                "drill in a profile that has the real component, or grant the stand-in in "
                    + "\(GateConfiguration.policyFile) of the base, with reason, owner and expiry")
        }
        if let digest { lines.append(approve(digest)) }
        if let outcomeDigest, !decision.drills(needing: [.approval]).isEmpty {
            lines.append(approve(outcomeDigest, of: "what the change has done"))
        }
        return lines
    }

    static func approve(_ digest: String, of subject: String = "these files") -> String {
        "review \(subject), then sign with: drillctl gate --approve \(digest); "
            + "without a key, run again with --decided \(digest)"
    }

    private static let keyHint =
        ", with a key of \(GateConfiguration.keysFolder) (docs/reference/evidence.md)"

    private static func commands(for decision: Decision, under configuration: GateConfiguration, base: String)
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
        let escaped = drillCase.name.replacing("'", with: #"'\''"#)
        return " --case '\(escaped)'"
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
