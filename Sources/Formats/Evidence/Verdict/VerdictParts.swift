/// Who carries out a step.
package enum StepRole: String, Codable, Sendable {
    /// A shell block that is run.
    case agent
    /// An item that the simulated operator plays.
    case human
}

extension Verdict {
    /// A section of the runbook, by title, place and text.
    package struct Section: Codable, Sendable, Equatable {
        /// The heading's text.
        package var title: String
        /// The heading's line, counted from 1.
        package var line: Int
        /// SHA-256 of the section's text, in lower-case hexadecimal.
        package var sha256: String

        /// Names a section.
        package init(title: String, line: Int, sha256: String) {
            self.title = title
            self.line = line
            self.sha256 = sha256
        }
    }

    /// A fault that was injected.
    package struct Fault: Codable, Sendable, Equatable {
        /// What it is, such as `vault operator seal`.
        package var kind: String
        /// What it hit, such as `pi2`.
        package var target: String
        /// Whether the fault was seen from a place other than the one that injected it.
        package var confirmed: Bool
        /// What was last seen from that other place; null if nothing was seen.
        @ExplicitNull package var seen: String?

        /// Describes a fault; it is not confirmed until it was seen from another place.
        package init(kind: String, target: String, confirmed: Bool = false, seen: String? = nil) {
            self.kind = kind
            self.target = target
            self.confirmed = confirmed
            self.seen = seen
        }
    }

    /// One step that was carried out.
    package struct Step: Codable, Sendable, Equatable {
        /// Its line in the runbook, counted from 1.
        package var line: Int
        /// Who carried it out.
        package var role: StepRole
        /// What was run or done, redacted.
        package var command: String
        /// The exit status; null if nothing was run, or if it was stopped at its deadline.
        @ExplicitNull package var exit: Int?
        /// How long it took.
        package var seconds: Double

        /// Records a step.
        package init(line: Int, role: StepRole, command: String, exit: Int?, seconds: Double) {
            self.line = line
            self.role = role
            self.command = command
            self.exit = exit
            self.seconds = seconds
        }
    }

    /// The load of the whole host, with the lab's own share.
    package struct HostLoad: Codable, Sendable, Equatable {
        /// The mean number of cores that worked.
        package let busyCores: Double
        package let cores: Int

        package init(busyCores: Double, cores: Int) {
            self.busyCores = busyCores
            self.cores = cores
        }
    }

    /// What the drill ran in.
    package struct Sandbox: Codable, Sendable, Equatable {
        /// What made the machines: `containers` or `qemu`.
        package var provider: String
        /// What that provider cannot represent, one sentence each; absent if it names nothing.
        package var providerLimits: [String]?
        /// How the guests' instructions were run, such as `emulation` or `kvm`; `none` for containers.
        package var accelerator: String
        /// The profile, such as `cluster`.
        package var profile: String
        /// Versions seen in the guests, by component.
        package var observed: [String: String]
        /// What stood in for parts of prod.
        package var substitutions: [Substitution]
        /// True if somebody turned off the sandbox's isolation on purpose; absent otherwise.
        package var wallLowered: Bool?
        /// The hosts outside the sandbox that stayed reachable during drills, with wildcards; absent if there were none.
        package var reachableHosts: [String]?
        /// How long the lab had run as a spare before the case; absent if it was started for the case.
        package var spareSeconds: Double?
        /// How busy the host was from the fault until the lab was healthy; absent if it never was.
        package var load: HostLoad?

        /// Describes a sandbox; unknown values are `unknown`.
        package init(
            provider: String = "unknown", accelerator: String = "unknown", profile: String = "unknown",
            observed: [String: String] = [:], substitutions: [Substitution] = []
        ) {
            self.provider = provider
            self.accelerator = accelerator
            self.profile = profile
            self.observed = observed
            self.substitutions = substitutions
        }

        /// Describes the sandbox of a run, as far as its record knows it.
        package init(of run: RunRecord) {
            self.init(
                provider: run.provider ?? "unknown",
                accelerator: run.accelerator?.name ?? (run.provider == nil ? "unknown" : "none"),
                profile: run.profile ?? "unknown", substitutions: run.substitutions)
            providerLimits = run.providerLimits
            reachableHosts = run.reachableHosts
            wallLowered = run.wallLowered ? true : nil
        }

        /// The provider with its accelerator, if it has one: `qemu (kvm)`, or `containers`.
        package var providerDescription: String {
            ["none", "unknown"].contains(accelerator) ? provider : "\(provider) (\(accelerator))"
        }
    }
}
