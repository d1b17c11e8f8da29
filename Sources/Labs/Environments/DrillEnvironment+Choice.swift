import ContainerProvider
import Foundation
import JobWatching
package import Machines
import ManifestLab
import ProfileLab
import QEMUProvider
import StrictYAML

extension Checkout {
    /// A profile by its name: the one that its manifest describes, or else one with the services of `lab`.
    ///
    /// CLUSTER_RECOVERY names a runbook to drill in place of the profile's own.
    ///
    /// - Throws: `DrillError` if there is no such profile, `YAMLError` for a mistake in its manifest.
    package func profile(
        named name: String, environment: [String: String] = ProcessInfo.processInfo.environment
    ) throws -> any Profile {
        let settings = Settings(variables: environment)
        return try manifestProfile(named: name, as: settings)
            ?? BuiltInProfile(name: name, in: self, otherRunbook: settings.runbook)
    }
}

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
    ///   - name: The profile; by default the one that DRILL_PROFILE names or `drillctl use` has chosen, else `lab`.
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
        let profile = try checkout.profile(named: name, environment: settings.variables)
        let provider = try Providers.named(settings.provider ?? profile.defaultProvider)
        if profile is BuiltInProfile, provider.name != profile.defaultProvider {
            throw DrillError(
                "profile `\(profile.name)` runs on VMs only, since its volume and its disk faults need their own kernel",
                next: "do not set a provider, or choose another profile")
        }
        try self.init(checkout: checkout, profile: profile, provider: provider, say: say)
        self.settings = settings
        jobs = (profile as? ManifestProfile).map(LabJobs.init)
        checkHost = { [self] in try requireKVMForLonghorn() }
    }
}
