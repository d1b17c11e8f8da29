import DrillEngine
import DrillLab
import DrillManifest
import Foundation
import Testing

/// A project of two machines with one drill, whose runbook and settings a test chooses; its lab is never built.
struct RunbookProject {
    var program: Program

    /// - Parameters:
    ///   - body: What is written under the section's heading, from line 3 on.
    ///   - settings: The keys of `runbook`, on one line.
    init(schema: Int = 4, _ body: String, settings: String = "") async throws {
        program = try Program()
        try program.write([
            "drills/shop/profile.yml": """
            schema: \(schema)
            production: {networks: [203.0.113.0/24]}
            machines:
              web: {replaces: [203.0.113.7]}
              db: {}
            runbook: {\(settings)}
            afterBoot: {run: "TODO: this keeps any lab from being built"}
            probes:
              site: {run: "true"}
            stores:
              orders: {use: postgres, address: "db:5432", database: shop, user: ledger, passwordFile: /safe/ledger}
            drills:
              Down:
                cases:
                  - {name: stopped, inject: {run: "true"}, confirm: {run: "true"}}
            """,
            "drills/shop/parity.yml": "components: []\n",
            "drills/shop/CLUSTER_RECOVERY.md": "# The shop is down\n\n\(body)\n",
            "RECOVERY_MAP.md": MapTests.header
                + "| shop | The shop is down | Down | stopped | recovery | 10 min | 0 writes | - | - | - | - |\n",
        ])
        program.folder = program.ownCheckout
        var git = program
        git.path = "/usr/bin/git"
        try #require(try await git.run(["init", "--quiet"]).exit == 0)
    }

    /// The plan of its case, as a drill gets it.
    func plan() async throws -> DrillPlan {
        let checkout = Checkout(path: program.ownCheckout)
        let environment = try DrillEnvironment(
            checkout: checkout, profile: checkout.profile(named: "shop", as: Settings(variables: [:])),
            provider: Providers.named("containers")
        ) { _ in }
        return try await environment.judgedPlan(drill: "Down", case: "stopped")
    }

    /// The lines about the runbook that a command prints as its answer or its error.
    func objections(_ command: String...) async throws -> [String] {
        let ended = try await program.run(command + ["--profile", "shop"])
        return (ended.out + ended.err).matches(of: /(?m)^(?:drillctl: )?(CLUSTER_RECOVERY\.md:\d.*)/).map {
            String($0.1)
        }
    }
}
