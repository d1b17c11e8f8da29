import Basics
import DrillManifest
import Evidence
import Foundation
import Runbooks
import StrictYAML

/// The contents of `.gate/policy.yml`, which says what evidence the gate requires and accepts.
struct Policy: Sendable {
    /// How far in the future a verdict or an approval may be dated, since the clocks of two machines may differ.
    static let clockTolerance: TimeInterval = 3600

    /// A temporary permission to count verdicts from a lab that uses a stand-in or can reach outside hosts.
    ///
    /// A grant can also say that a workflow does not reach production.
    struct Grant: Sendable {
        /// The value of `component` that marks a permission for the lab to reach hosts outside the sandbox.
        static let downloads = "downloads"

        /// The component of production that the stand-in replaces, or the path of a workflow.
        let component: String
        /// The stand-in's name, with or without its version; nil if the lab simply lacks the component.
        let standIn: String?
        /// The outside hosts that a lab may reach during drills, spelled exactly as in the verdicts.
        let hosts: [String]
        /// The change classes for which the grant applies.
        let classes: [ChangeClass]
        /// The last day on which the grant is valid.
        let expires: Day

        init(_ node: YAMLNode) throws(YAMLError) {
            let fields = try node.mapping(keys: [
                "component", "standIn", "hosts", "classes", "reason", "owner", "expires",
            ])
            component = try fields.require("component").string()
            standIn = try fields["standIn"]?.string()
            hosts = try fields["hosts"]?.strings() ?? []
            if let hostsNode = fields["hosts"], component != Self.downloads {
                throw hostsNode.error("`hosts` belongs to a grant with `component: \(Self.downloads)`")
            }
            let isOfWorkflow = component.lies(in: Workflows.folders)
            classes = isOfWorkflow ? [] : try fields.require("classes").changeClasses()
            // The gate does not use `reason` and `owner`, but every grant must say why it exists and who is responsible.
            for key in ["reason", "owner"] {
                guard let text = try fields[key]?.string(), !text.allSatisfy(\.isWhitespace) else {
                    throw node.error("the grant for \(component) has no `\(key)`; every grant needs one")
                }
            }
            expires = try Self.parseDay(fields.require("expires"))
        }

        private static func parseDay(_ node: YAMLNode) throws(YAMLError) -> Day {
            let written = try node.string()
            guard let day = Day(written) else {
                throw node.error("expected a day such as 2027-01-31, found `\(written)`")
            }
            return day
        }

        func isValid(at time: Date) -> Bool { expires >= Day(time) }

        /// `standIn` is the name in a verdict; nil if the lab has nothing in place of the component.
        func covers(_ standIn: String?) -> Bool {
            guard let granted = self.standIn else { return standIn == nil }
            guard let standIn else { return false }
            // The name in a verdict may end with a version, as in `OpenBao 2.1`.
            return standIn == granted || standIn.hasPrefix(granted + " ")
        }
    }

    /// How old a verdict may be, in days.
    let maxAgeDays: Int
    let grants: [Grant]
    /// The checks that must pass in addition to the drills, by profile and change class.
    ///
    /// For example, `Apply` applies the change to a running lab, and `Parity` compares the lab with production.
    /// ``GateConfiguration/checks(of:for:)`` adds the default.
    let checks: [String: [ChangeClass: [String]]]
    /// Whether each case needs a control; profiles without a manifest need none.
    let emptySectionMustFail: Bool
    /// Whether the bad-night variants of each required case must pass too.
    let badNightMustPass: Bool
    /// Whether the bad-night variants of `Apply` must pass too, if `Apply` is required.
    let badNightOfApplyMustPass: Bool
    /// Whether `Apply` must also pass on data from real backups, if the change touches that data.
    let realBackupsMustPass: Bool

    init(_ node: YAMLNode) throws(YAMLError) {
        let fields = try node.mapping(keys: [
            "maxAgeDays", "grants", "checks", "emptySectionMustFail", "badNightMustPass",
            "realBackupsMustPass",
        ])
        maxAgeDays = try fields.require("maxAgeDays").int(in: 1...366)
        emptySectionMustFail = try fields["emptySectionMustFail"]?.bool() ?? true
        realBackupsMustPass = try fields["realBackupsMustPass"]?.bool() ?? true
        let badNight = try Self.parseBadNight(fields["badNightMustPass"])
        badNightMustPass = badNight.forDrills
        badNightOfApplyMustPass = badNight.forApply
        grants = try (fields["grants"]?.list() ?? []).map(Grant.init)
        checks = try Self.parseChecks(fields["checks"])
    }

    /// The components, and so also the workflows, that have a valid grant.
    func granted(at time: Date) -> Set<String> {
        Set(grants.filter { $0.isValid(at: time) }.map(\.component))
    }

    /// Expired grants are included.
    func grants(for standIn: String?, replacing component: String, in changeClass: ChangeClass) -> [Grant] {
        grants.filter { $0.component == component && $0.classes.contains(changeClass) && $0.covers(standIn) }
    }

    /// Parses `badNightMustPass`, which is either a list such as `[drills, Apply]` or a Boolean; `true` means `[drills]`.
    private static func parseBadNight(_ node: YAMLNode?) throws(YAMLError) -> (
        forDrills: Bool, forApply: Bool
    ) {
        guard let node else { return (false, false) }
        guard node.isList else { return (try node.bool(), false) }
        let names = try node.list().map { name throws(YAMLError) in
            try name.choice("value", among: ["drills", Verdict.applySuite])
        }
        return (names.contains("drills"), names.contains(Verdict.applySuite))
    }

    /// Parses the key `checks`, such as `{prod: {vault: [Apply]}}`: the required checks by profile and change class.
    private static func parseChecks(_ node: YAMLNode?) throws(YAMLError) -> [String: [ChangeClass: [String]]]
    {
        var checksByProfile: [String: [ChangeClass: [String]]] = [:]
        for profile in try node?.entries() ?? [] {
            checksByProfile[profile.key] = try parseChecksOfProfile(profile.value)
        }
        return checksByProfile
    }

    private static func parseChecksOfProfile(_ node: YAMLNode) throws(YAMLError) -> [ChangeClass: [String]] {
        let knownChecks = [Verdict.applySuite] + Verdict.gateSuites
        var checksByClass: [ChangeClass: [String]] = [:]
        for entry in try node.entries() {
            let changeClass = try entry.keyNode.choice("change class", of: ChangeClass.self)
            checksByClass[changeClass] = try entry.value.list().map { name throws(YAMLError) in
                try name.choice("check", among: knownChecks)
            }
        }
        return checksByClass
    }
}
