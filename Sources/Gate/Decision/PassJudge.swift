import Basics
import DrillManifest
import Evidence
import Foundation
import Runbooks

/// Checks that a passed verdict is recent, and that its lab was isolated and represents production.
struct PassJudge {
    let configuration: GateConfiguration
    let now: Date

    /// Explains why a passed verdict does not count for some change classes; empty if it counts.
    func obstacles(to verdict: ProvenVerdict, in profile: String, for classes: Set<ChangeClass>) -> [Obstacle]
    {
        var obstacles = problemsOfRun(verdict)
        obstacles += unreportedStandIns(of: verdict, in: profile, for: classes)
        obstacles += unsuitableStandIns(of: verdict, in: profile, for: classes)
        obstacles += ungrantedHosts(of: verdict, for: classes)
        return obstacles
    }

    /// Lists the reasons why a passed verdict counts for no change at all, such as its age or unproven isolation.
    private func problemsOfRun(_ verdict: ProvenVerdict) -> [Obstacle] {
        let run = "run \(verdict.run)"
        var messages: [String] = []
        if verdict.isOfDrill, !verdict.faultConfirmed {
            messages.append("\(run): its fault was never confirmed")
        }
        if let problem = verdict.isolationProblem { messages.append("\(run): \(problem)") }
        if !verdict.drift.isEmpty {
            messages.append("\(run): not as declared: \(verdict.drift.joined(separator: ", "))")
        }
        // A passed verdict without an end time counts as infinitely old.
        let ageInDays = now.timeIntervalSince(verdict.finished ?? .distantPast) / 86_400
        let maxAgeDays = configuration.policy.maxAgeDays
        if ageInDays > Double(maxAgeDays) {
            messages.append("\(run) is older than the \(maxAgeDays) days that the policy allows")
        }
        // A run may end up to an hour in the future, because the clocks of two machines may differ.
        if ageInDays < -1.0 / 24 { messages.append("\(run) ended in the future") }
        return messages.map(Obstacle.drill)
    }

    /// Returns an obstacle for each stand-in that the verdict should name, but does not.
    ///
    /// The verdict must name each stand-in that matters for one of these classes according to `parity.yml`.
    private func unreportedStandIns(
        of verdict: ProvenVerdict, in profile: String, for classes: Set<ChangeClass>
    )
        -> [Obstacle]
    {
        let reported = Set(verdict.substitutions.map(\.component))
        let relevant = configuration.components(of: profile).filter { part in
            part.kind != .same && !classes.isDisjoint(with: part.changeClasses)
        }
        let unreported = relevant.map(\.component).filter { !reported.contains($0) }
        return unreported.map { .drill("run \(verdict.run) does not say what stood in for \($0)") }
    }

    /// Returns an obstacle for each stand-in in the verdict that `parity.yml` does not list, or that a class does not allow.
    private func unsuitableStandIns(
        of verdict: ProvenVerdict, in profile: String, for classes: Set<ChangeClass>
    )
        -> [Obstacle]
    {
        var messages: [String] = []
        for substitution in verdict.substitutions {
            let declared = configuration.standIns[profile]?.component(substitution.component)
            guard let part = declared ?? ParityManifest.Component.builtIn(named: substitution.component)
            else {
                messages.append("\(substitution.summary), which parity.yml does not declare")
                continue
            }
            let affectedClasses = classes.intersection(part.changeClasses).sorted()
            messages += affectedClasses.compactMap { changeClass in
                problem(with: substitution, as: part, of: verdict, for: changeClass)
            }
        }
        return messages.map { Obstacle(message: $0, remedy: .realComponentOrGrant) }
    }

    /// Explains why a verdict with this stand-in does not count for a change class; nil if it counts.
    ///
    /// It counts if the stand-in can represent the verdict's fault, and an unexpired grant in the policy allows the
    /// stand-in.
    private func problem(
        with substitution: Substitution, as part: ParityManifest.Component, of verdict: ProvenVerdict,
        for changeClass: ChangeClass
    ) -> String? {
        let fault = verdict.faultKind ?? "?"
        if part.cannotRepresent.contains(where: { Glob.matches($0, fault) }) {
            return "\(substitution.summary), and cannot represent \"\(fault)\" for class \(changeClass)"
        }
        let grants = configuration.policy.grants(
            for: substitution.standIn, replacing: substitution.component, in: changeClass)
        if grants.contains(where: { $0.isValid(at: now) }) { return nil }
        let message = "\(substitution.summary), which does not count for class \(changeClass)"
        guard let expired = grants.first else { return message }
        return "\(message); the grant in \(GateConfiguration.policyFile) expired on \(expired.expires)"
    }

    /// Reports the outside hosts that the lab could reach, and that the policy does not allow under `grants`.
    ///
    /// Even a harmless host needs a grant. It may share a CDN with production, and the lab could then reach production too.
    private func ungrantedHosts(of verdict: ProvenVerdict, for classes: Set<ChangeClass>) -> [Obstacle] {
        let validGrants = configuration.policy.grants.filter { $0.isValid(at: now) }
        let ungranted = verdict.reachableHosts.filter { host in
            let grantedClasses = validGrants.filter { grant in grant.hosts.contains(host) }.flatMap(\.classes)
            // The grants must cover every class. A host without any grant is reported even if `classes` is empty.
            return grantedClasses.isEmpty || !classes.isSubset(of: grantedClasses)
        }
        guard !ungranted.isEmpty else { return [] }
        // The user copies this list into YAML, where a `*` needs quotes.
        let hosts = ungranted.map { $0.contains("*") ? "\"\($0)\"" : $0 }.joined(separator: ", ")
        let message =
            "run \(verdict.run) could reach hosts outside, which counts only by a grant in \(GateConfiguration.policyFile) with "
            + "`component: \(Policy.Grant.downloads)` and `hosts: [\(hosts)]`"
        return [Obstacle(message: message, remedy: .realComponentOrGrant)]
    }
}

extension Substitution {
    /// The start of a message, such as "OpenBao stands in for Vault".
    fileprivate var summary: String { "\(standIn ?? "nothing") stands in for \(component)" }
}
