import ContainerProvider
import DrillLab
package import DrillManifest
import HostDoctor
import JobWatching
package import Machines
import QEMUProvider
import StrictYAML

/// The providers that there are.
package enum Providers {
    /// All of them, the fastest first.
    package static var all: [any Provider] { [ContainerMachines(), VirtualMachines()] }

    /// A provider by its name.
    ///
    /// - Throws: `DrillError` with the nearest name.
    package static func named(_ name: String) throws -> any Provider {
        guard let provider = all.first(where: { $0.name == name }) else {
            throw DrillError(
                "there is no provider `\(name)`; \(NearestName.hint(for: name, among: all.map(\.name)))")
        }
        return provider
    }
}

extension DrillEnvironment {
    /// Finds the checkout, a profile and a provider; nothing is built or started yet.
    ///
    /// - Parameters:
    ///   - name: The profile; by default the one that DRILL_PROFILE names or `drillctl use` has chosen, else `cluster`.
    ///   - provider: The provider; by default the one that DRILL_PROVIDER names, else the profile's own.
    package init(
        profile name: String? = nil, provider: String? = nil,
        say: @escaping @Sendable (String) -> Void = DrillEnvironment.announce
    ) throws {
        try self.init(settings: .current.with(profile: name, provider: provider), say: say)
    }

    /// The profile and provider that some settings choose.
    package init(settings: Settings, say: @escaping @Sendable (String) -> Void = DrillEnvironment.announce)
        throws
    {
        let (checkout, name) = try Checkout.chosen(by: settings)
        let profile = try checkout.profile(named: name, as: settings)
        let provider = try Providers.named(settings.provider ?? profile.defaultProvider)
        try self.init(checkout: checkout, profile: profile, provider: provider, say: say)
        self.settings = settings

        checkHost = { [self] in
            try HostReport.requireSetup(for: profile, on: provider, in: checkout)
            try requireKVMForLonghorn()
        }
    }
}
