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
        if let problem = problemWithAge(of: verdict) { messages.append("\(run) \(problem)") }
        return messages.map { .drill($0) }
    }

    private func problemWithAge(of verdict: ProvenVerdict) -> String? {
        // A verdict without an end time counts as infinitely old.
        let age = now.timeIntervalSince(verdict.finished ?? .distantPast)
        let maxAgeDays = configuration.policy.maxAgeDays
        if age > Double(maxAgeDays) * 86_400 {
            return "is older than the \(maxAgeDays) days that the policy allows"
        }
        return age < -Policy.clockTolerance ? "ended in the future" : nil
    }

    private func unreportedStandIns(
        of verdict: ProvenVerdict, in profile: String, for classes: Set<ChangeClass>
    )
        -> [Obstacle]
    {
        let reported = Set(verdict.substitutions.map(\.component))
        let relevant = configuration.components(of: profile).filter { entry in
            let differsFromProduction = entry.kind != .same
            let mattersForClasses = entry.changeClasses.contains(where: classes.contains)
            return differsFromProduction && mattersForClasses
        }
        let unreported = relevant.map(\.component).filter { !reported.contains($0) }
        return unreported.map { .drill("run \(verdict.run) does not say what stood in for \($0)") }
    }

    private func unsuitableStandIns(
        of verdict: ProvenVerdict, in profile: String, for classes: Set<ChangeClass>
    )
        -> [Obstacle]
    {
        var messages: [String] = []
        for substitution in verdict.substitutions {
            guard let entry = parityEntry(for: substitution.component, in: profile) else {
                messages.append("\(substitution.summary), which parity.yml does not declare")
                continue
            }
            let affectedClasses = classes.intersection(entry.changeClasses).sorted()
            messages += affectedClasses.compactMap { changeClass in
                problem(with: substitution, as: entry, of: verdict, for: changeClass)
            }
        }
        return messages.map { Obstacle(message: $0, remedy: .realComponentOrGrant) }
    }

    private func parityEntry(for component: String, in profile: String) -> ParityManifest.Component? {
        configuration.standIns[profile]?.component(component)
            ?? ParityManifest.Component.builtIn(named: component)
    }

    private func problem(
        with substitution: Substitution, as entry: ParityManifest.Component, of verdict: ProvenVerdict,
        for changeClass: ChangeClass
    ) -> String? {
        let fault = verdict.faultKind ?? "?"
        let cannotRepresentFault = entry.cannotRepresent.contains { pattern in Glob.matches(pattern, fault) }
        if cannotRepresentFault {
            return "\(substitution.summary), and cannot represent \"\(fault)\" for class \(changeClass)"
        }
        let grants = configuration.policy.grants(
            for: substitution.standIn, replacing: substitution.component, in: changeClass)
        if grants.contains(where: { $0.isValid(at: now) }) { return nil }
        let message = "\(substitution.summary), which does not count for class \(changeClass)"
        guard let expired = grants.first else { return message }
        return "\(message); the grant in \(GateConfiguration.policyFile) expired on \(expired.expires)"
    }

    /// Even a harmless host needs a grant, because it may share a CDN with production, which the lab could then reach.
    private func ungrantedHosts(of verdict: ProvenVerdict, for classes: Set<ChangeClass>) -> [Obstacle] {
        let ungranted = verdict.reachableHosts.filter { host in !isGranted(host, for: classes) }
        guard !ungranted.isEmpty else { return [] }
        // The user copies this list into YAML, where a `*` needs quotes.
        let hosts = ungranted.map { $0.contains("*") ? "\"\($0)\"" : $0 }.joined(separator: ", ")
        let message =
            "run \(verdict.run) could reach hosts outside, which counts only by a grant in \(GateConfiguration.policyFile) with "
            + "`component: \(Policy.Grant.downloads)` and `hosts: [\(hosts)]`"
        return [Obstacle(message: message, remedy: .realComponentOrGrant)]
    }

    private func isGranted(_ host: String, for classes: Set<ChangeClass>) -> Bool {
        let grantsForHost = configuration.policy.grants.filter { grant in
            grant.hosts.contains(host) && grant.isValid(at: now)
        }
        let grantedClasses = grantsForHost.flatMap(\.classes)
        // Without a grant, the lab must not reach the host, even if `classes` is empty.
        if grantedClasses.isEmpty { return false }
        return classes.isSubset(of: grantedClasses)
    }
}

extension Substitution {
    /// The start of a message, such as "OpenBao stands in for Vault".
    fileprivate var summary: String { "\(standIn ?? "nothing") stands in for \(component)" }
}
