package import Machines
package import Runbooks

/// A drill as a profile declares it: one section of the runbook, and the ways in which the lab is broken for it.
package struct DrillDefinition: Sendable {
    /// The drill's name in RECOVERY_MAP.md, which is also the name of its test suite.
    package let name: String
    /// One sentence that describes the fault.
    package let breaks: String
    /// One sentence that says when the drill fails.
    package let fails: String
    /// Its cases; each starts from a freshly restored lab.
    package let cases: [DrillCase]

    /// Describes a drill; see the properties.
    package init(name: String, breaks: String, fails: String, cases: [DrillCase]) {
        self.name = name
        self.breaks = breaks
        self.fails = fails
        self.cases = cases
    }
}

/// One way in which a drill breaks the lab.
public struct DrillCase: Sendable, Hashable, CustomStringConvertible {
    /// The name of its drill.
    public let drill: String
    /// Its name in verdicts and in RECOVERY_MAP.md.
    public private(set) var name: String
    /// The capabilities that a provider must have to run this case.
    package let needs: Set<Capability>
    /// A description of the case in a few lines, for `drillctl explain`.
    package let details: [String]
    /// Whether the lab recovers from this case's fault by itself, without the runbook's section.
    package let healsItself: Bool
    /// Whether the case needs machines that enforce limits on memory and on the number of processes.
    package var needsLimits = false
    /// Whether the case restores real backups from production; if so, nothing may leave its sandbox.
    package var readsRealBackups = false
    /// Which variants of a bad night it has.
    package var night = NightTerms()
    /// The differences between the surveys that this case allows, such as `db: table sessions`.
    package var mayDiffer: [String] = []
    /// The reason why this case does not restart the machines after the recovery; nil if it restarts them.
    package var skipRestart: String?
    /// Nil for an ordinary case.
    package private(set) var variant: NightVariant?

    /// Describes a case; see the properties.
    package init(
        drill: String, name: String, needs: Set<Capability> = [], details: [String] = [],
        healsItself: Bool = false
    ) {
        self.drill = drill
        self.name = name
        self.needs = needs
        self.details = details
        self.healsItself = healsItself
    }

    /// Its name, which Swift Testing shows for the test case.
    public var description: String { name }

    /// This case without its bad-night variant, as the profile declares it.
    package var plain: DrillCase { with(nil) }

    package func with(_ other: NightVariant?) -> DrillCase {
        let nameWithoutVariant = variant?.plainCase ?? name
        var copy = self
        copy.name = other?.name ?? nameWithoutVariant
        copy.variant = other
        return copy
    }

    /// Returns the sorted names of the capabilities that this case needs and that the provider lacks.
    ///
    /// Limits on memory and processes count as one such capability.
    package func missing(from provider: any Provider) -> [String] {
        let lacksLimits = needsLimits && !provider.enforcesLimits
        let limits = lacksLimits ? [ResourceLimits.name] : []
        let capabilities = needs.subtracting(provider.capabilities).map(\.rawValue)
        return (capabilities + limits).sorted()
    }
}
