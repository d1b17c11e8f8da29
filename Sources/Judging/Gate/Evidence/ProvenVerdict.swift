import Basics
import Evidence
import Foundation

/// A verdict with all the facts about its run that the gate needs for a decision.
///
/// The default values are cautious: the gate never accepts a verdict that still has them.
struct ProvenVerdict: Sendable, Equatable {
    var run: String
    var profile: String
    var drill: String
    var `case`: String
    /// The kind of check that produced the verdict; nil for a drill.
    var kind: Verdict.Kind?
    /// How the change was applied, for example after a drill (`--after`) or as a bad-night variant.
    var changeCase = ChangeCase.plain
    /// For an applied change, the digest of the lab before the change; nil if that is unknown.
    var appliedTo: String?
    var result = Verdict.Result.unproven
    var reason = Verdict.noVerdictYet
    /// The parts of ``reason``; nil for a pass, and in old verdicts.
    @Indirect var explanation: Explanation?
    /// The category of ``reason``, such as `memoryLimit`.
    var cause: Verdict.Cause?
    /// What the case has lost, if it has failed for that.
    var loss: Verdict.Loss?
    /// Whether `Parity` has compared the lab with any of production's facts.
    var hasProductionFacts = false
    /// Problems that the run noticed, but that did not change its result.
    var warnings: [String] = []
    /// The kind of the fault; nil if none was injected.
    var faultKind: String?
    /// Whether the fault was confirmed by a check that is independent of the code that injected it.
    var faultConfirmed = false
    /// How many of the damaged items `mayDiffer` excused from being restored, such as `1 of 6`; nil if none.
    var declared: String?
    @Indirect var change: Verdict.ChangeReport?
    /// The number of jobs in each crontab, timer and CronJob of the lab; nil if the run took no survey of the lab.
    var scheduledJobs: [String: Int]?
    var provider: String?
    /// The commit that was checked out during the run.
    var commit = "unknown"
    /// Whether the working tree had uncommitted edits during the run.
    var dirty = true
    /// The digest of each input of the run (``Material``); nil if the digests are unknown.
    ///
    /// Runs of drillctl 1.2 or older recorded only their commit. Their digests are unknown if that commit is not in the
    /// change's history.
    var materials: [Material: String]?
    /// The git tree id of each other repository (clone) that was copied into the lab, by the clone's name.
    var clones: [String: String] = [:]
    /// The digest of the manifest's entries for the case, the probes and the stores; nil if the run recorded none.
    var caseDigest: String?
    var isTrusted = false
    /// The id of the key that signed the verdict, for messages; nil if the verdict is unsigned.
    var signer: String?
    /// The stand-ins that replaced components of production in the lab.
    var substitutions: [Substitution] = []
    /// The hosts outside the sandbox that the lab could reach.
    var reachableHosts: [String] = []
    /// The software in the lab, such as Vault, whose version is not the one declared in the profile's `parity.yml`.
    var drift: [String] = []
    /// The reason why the lab's isolation is not proven; nil if it is proven.
    var isolationProblem: String? = "isolation was not proven"
    /// When the case ended; nil if it was interrupted.
    var finished: Date?
    /// How long the case took; nil if it was interrupted.
    var seconds: Double?

    /// Whether the verdict comes from a drill, rather than from a check such as `Apply` or `Parity`.
    var isOfDrill: Bool { kind == nil }

    /// Whether the case is unproven only because parts of the change had no effect in the lab, and it names them.
    var lacksOnlyUnappliedParts: Bool { cause == .notApplied && change?.notApplied.isEmpty == false }

    /// Whether a change is unproven only because it deletes or overwrites in tables that are empty in the lab.
    var lacksOnlyOldData: Bool { kind == .apply && cause == .noOldData }

    func isReliable(requiringSignature: Bool) -> Bool { !dirty && (isTrusted || !requiringSignature) }
}
