package import Runbooks

extension ProfileManifest {
    /// A manifest's `schema`, and every way in which the schemas differ (docs/reference/upgrade.md has the same table).
    ///
    /// A fix for a wrong verdict applies to all schemas. A rule that could also fail a case which rightly passed belongs to
    /// a newer schema. Under older schemas, a run only notes what that rule would say.
    package enum Version: Int, Sendable, Comparable {
        case one = 1
        /// Machines are stock servers.
        case two
        /// The engine surveys the lab itself.
        case three
        /// A case cannot pass on what was not observed; `drillctl init` writes this schema.
        case four

        package static func < (older: Self, newer: Self) -> Bool { older.rawValue < newer.rawValue }

        /// Whether a case passes only if all that the fault and the section destroyed is seen restored, or is declared.
        package var accountsForDamage: Bool { self >= .four }

        /// Whether an applied change must keep all data, its backups and the login, and survive a boot.
        package var judgesChangesBySurvey: Bool { self >= .four }

        /// Whether a plan that breaks its DNS zone is refused, even if the rules are not strict.
        package var judgesZones: Bool { self >= .four }

        /// Whether `once` holds for a step whose text does not warn the reader.
        package var trustsOnce: Bool { self < .four }

        /// Whether a machine is a stock Debian server: with its packages, a default route, an index for apt, and the
        /// manifest's memory and processors among its facts.
        package var hasStockServers: Bool { self != .one }

        /// Whether the sandbox has a resolver, so that downloads go by name and need no proxy settings.
        ///
        /// Wildcards among `aliases`, sets of hosts and `duringDrills` come with it.
        package var hasResolver: Bool { self != .one }

        /// Whether the disk space of a container machine is limited to `image.disk`.
        package var boundsMachines: Bool { self != .one }

        /// Whether the plays use a folder with a `galaxy.yml` as that collection, instead of a released version.
        package var findsOwnCollections: Bool { self != .one }

        /// Whether single addresses in `production.networks` that no machine replaces are also replaced in plays' files.
        package var replacesSpareAddresses: Bool { self != .one }

        /// Whether verdicts are bound to the clones that `provision` seeds, and `~/lab/clones` has their files.
        package var bindsClones: Bool { self != .one }

        /// Whether `validate` counts a task that needs a kernel, or a user whom no machine has, as a mistake.
        package var refusesWhatMachinesLack: Bool { self != .one }

        /// Whether a `confirm` that still holds after the recovery fails the case, whatever the probes could have seen.
        package var faultMustBeGone: Bool { self != .one }

        /// Whether a case is unproven if a unit or container was in a crash loop even before the fault.
        package var mustBeginCalm: Bool { self != .one }

        /// Whether the files that are not in the checkpoint's key are empty while plays run.
        package var hidesDrillFilesFromPlays: Bool { self != .one }

        /// Whether a recovery must leave the lab as it was, be backed up again, and survive a boot.
        ///
        /// With it, each store that still works takes a write between the fault and the section.
        package var judgesBySurvey: Bool { self >= .three }

        /// Whether sshd has Debian's own settings: logins go through PAM, and there are three host keys.
        package var hasStockSSHServer: Bool { self >= .three }

        /// Whether a container machine gets cgroup controllers and is limited to its `memory`, if the host allows that.
        package var limitsContainers: Bool { self >= .three }

        /// The least weight of a finding of `runbook check` that stops a run.
        package var stoppingWeight: RunbookFinding.Weight {
            switch self {
            case .one: .blocking
            case .two: .undrillable
            case .three: .warning
            case .four: .question
            }
        }

        /// The oldest schema under which a finding of this weight stops a run.
        package static func first(refusing weight: RunbookFinding.Weight) -> Version {
            [.one, .two, .three].first { $0.stoppingWeight <= weight } ?? .four
        }

        /// Whether `validate` counts a task for another family of Linux as a mistake.
        package var refusesOtherFamilies: Bool { self >= .four }

        /// Whether a section starts at the top of the repository, if that is the manifest's `root`.
        package var startsInRepository: Bool { self >= .three }

        /// Whether `validate` counts k3s without controllers, a removed SSH key or a source for Ubuntu as a mistake.
        package var refusesWhatMustFail: Bool { self >= .three }

        /// Whether the base stands in for the Vault Secrets Operator, and fails for a `vaultAuthRef` that leads nowhere.
        package var followsVaultSecrets: Bool { self >= .four }

        /// Whether the base's Vault unseals itself at each start if the project does not use it.
        package var unsealsUnusedVault: Bool { self >= .four }

        /// Whether a manifest may name a built-in `base`, and have drills without a runbook.
        var mayLeavePartsOut: Bool { self >= .three }
    }
}

extension ProfileManifest {
    /// A manifest's `schema` in the public API; it gets no new case, since programs may switch over it.
    package enum Schema: Int, Sendable, CaseIterable {
        /// The first.
        case one = 1
        /// The second, or a newer one.
        case two
    }

    /// Whether the manifest has the first schema or a later one.
    package var schema: Schema { version == .one ? .one : .two }
}
