import ArgumentParser
import DrillLab
import DrillManifest
import Foundation

/// Saves the default profile, for commands that name none.
struct Use: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Set the default profile.",
        discussion: """
            Saves the choice in .drill-profile, which git ignores. From then on `swift test --filter \
            VaultSeal`, make and drillctl use that profile. --profile, PROFILE= and DRILL_PROFILE still \
            override it. Without a name it prints the current profile.

            Examples:
              $ drillctl use cluster
              $ drillctl use k3s-longhorn
              $ drillctl use --forget
            """)

    @Argument(help: "The profile: a folder in drills/ or Fixtures/.") var profile: String?
    @Flag(help: "Remove the saved choice.") var forget = false

    func validate() throws {
        if forget, profile != nil { throw ValidationError("Name a profile or --forget, not both.") }
    }

    func run() throws {
        let checkout = try Checkout()
        if let profile { _ = try checkout.project(ofProfile: profile).profile(named: profile) }
        if forget || profile != nil { try checkout.remember(profile: profile) }
        let meant = checkout.chosenProfile()
        if let profile, profile != meant { tell("DRILL_PROFILE=\(meant) overrides this choice; unset it") }
        print(meant)
    }
}
