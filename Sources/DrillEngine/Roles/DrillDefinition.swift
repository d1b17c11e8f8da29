public import Machines
package import Runbooks

/// A drill as a profile declares it: one section of the runbook, and the ways in which the lab is broken for it.
public struct DrillDefinition: Sendable {
    /// Its name in RECOVERY_MAP.md, and that of its suite.
    public let name: String
    /// What goes wrong, in one sentence.
    public let breaks: String
    /// What makes it fail, in one sentence.
    public let fails: String
    /// Its cases; each starts from a freshly restored lab.
    public let cases: [DrillCase]

    /// Describes a drill; see the properties.
    public init(name: String, breaks: String, fails: String, cases: [DrillCase]) {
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
    /// What a provider must be able to represent for it.
    public let needs: Set<Capability>
    /// What happens in it, in a few lines for `drillctl explain`.
    public let details: [String]
    /// Whether the lab recovers from it without the section.
    public let healsItself: Bool
    /// Words of the step after which it strikes again; nil if it strikes once.
    public let relapse: String?
    /// Whether it also needs machines that enforce limits of memory and processes.
    package var needsLimits = false
    /// Whether its lab asks for those limits on containers too.
    package var limitsContainers = false
    /// Whether its section restores files of production, so that nothing may leave its sandbox.
    package var readsRealBackups = false
    /// What its manifest says about its bad night; nil if it has no manifest.
    package var night: NightTerms?
    /// Whether `once` holds for a step whose text does not warn the reader.
    package var trustsOnce = false
    /// The labels of what its recovery is meant to change.
    package var mayDiffer: [String] = []
    /// Why the machines are not restarted after its recovery; nil if they are.
    package var skipRestart: String?
    /// What is different in it; nil for a plain case.
    package private(set) var variant: NightVariant?

    /// Describes a case; see the properties.
    public init(
        drill: String, name: String, needs: Set<Capability> = [], details: [String] = [],
        healsItself: Bool = false, relapse: String? = nil
    ) {
        self.drill = drill
        self.name = name
        self.needs = needs
        self.details = details
        self.healsItself = healsItself
        self.relapse = relapse
    }

    /// Its name, which Swift Testing shows for the test case.
    public var description: String { name }

    /// The case as its profile declares it.
    package var plain: DrillCase { with(nil) }

    /// One of the variants of its plain case, or that case itself.
    package func with(_ other: NightVariant?) -> DrillCase {
        var one = self
        one.name = other?.name ?? variant?.plainCase ?? name
        one.variant = other
        return one
    }

    /// The names of the capabilities that it needs and a provider lacks, sorted.
    public func missing(from provider: any Provider) -> [String] {
        let lacksLimits = needsLimits && !provider.enforcesLimits(limitsContainers: limitsContainers)
        let limits = lacksLimits ? [ResourceLimits.name] : []
        return (needs.subtracting(provider.capabilities).map(\.rawValue) + limits).sorted()
    }
}
