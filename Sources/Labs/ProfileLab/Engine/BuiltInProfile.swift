package import Boundary
import Evidence
package import Machines
package import Operator
import QEMUProvider
package import Runbooks

/// Profile `lab`, whose services and faults are written in Swift, as the engine knows it.
package struct BuiltInProfile: OwnProfile {
    package let files: ProfileFolder
    private let source: RunbookFile
    private let checkout: Checkout

    package init(name: String, in checkout: Checkout, otherRunbook: String?) throws {
        files = try ProfileFolder(name: name, checkout: checkout.path)
        source = RunbookFile(path: otherRunbook ?? "\(files.path)/CLUSTER_RECOVERY.md")
        self.checkout = checkout
    }

    package var name: String { files.name }
    package var folder: String { files.path }
    package var runbookPath: String { source.path }
    package var defaultProvider: String { "qemu" }

    package var drills: [DrillDefinition] {
        Experiment.all.map { experiment in
            DrillDefinition(
                name: experiment.name, breaks: experiment.breaks, fails: experiment.fails,
                cases: experiment.cases.map { one in
                    DrillCase(
                        drill: experiment.name, name: one.name, needs: [.ownKernel],
                        details: Self.details(of: one), healsItself: one.healsItself != nil,
                        relapse: one.relapse?.after)
                })
        }
    }

    private static func details(of one: ExperimentCase) -> [String] {
        [
            "\(one.fault.kind) on \(one.fault.target), while \(one.leader) leads Vault",
            "seen by \(one.fault.vantage)",
            one.relapse.map { "and again after the step \"\($0.after)\"" },
            one.healsItself.map { "heals by itself: \($0)" },
            one.isKeptOffsite ? "while the off-site box takes its copies" : nil,
            one.history > .zero ? "after clients have written for \(one.history)" : nil,
        ].compactMap(\.self)
    }

    package func runbook() throws -> Runbook { try source.read() }
    package var ownAbilities: ProfileAbilities {
        var abilities = ProfileAbilities()
        abilities.checked = { _ in .lab }
        return abilities
    }

    package func manualSteps() throws -> HumanTable { try files.human() }
    package func production() throws -> ProdAddresses { try ProdAddresses(profile: folder) }
    package func secrets(in folder: String) throws -> [String: String] {
        try SafeKeeping(folder: folder).secrets()
    }
    package func system(in sandbox: Sandbox) throws -> any SystemUnderTest { try Lab(sandbox) }

    package func plan(for row: RecoveryMap.Row, case name: String, on provider: any Provider) throws
        -> DrillPlan
    {
        var plan = DrillPlan(
            drill: row.drill, caseName: name,
            section: try runbook().section(titled: row.section, drill: row.drill, case: name), row: row,
            bindings: files.bindings, human: try manualSteps(),
            stepDeadline: try Experiment.named(row.drill).stepDeadline)
        plan.drillSHA256 = try? SourceDigest.of(
            ["Drills/\(row.drill).swift", "Sources/Labs/ProfileLab/Experiments/\(row.drill)Cases.swift"],
            in: checkout.path)
        return plan
    }

    package func builder(on provider: any Provider, cache: Cache, runs: RunFolders, progress: BringUp) throws
        -> CheckpointBuilder
    {
        try builder(cache: cache, runs: runs, progress: progress)
    }

    package func builder(cache: Cache, runs: RunFolders, progress: BringUp) throws -> CheckpointBuilder {
        let architecture = try Architecture.chosen()
        var services = ServicesProfile(folder: files, architecture: architecture)
        services.plan.guestTools = try checkout.tools(in: cache, for: architecture)
        return CheckpointBuilder(
            profile: services, provider: VirtualMachines(), image: nil, cache: cache, runs: runs,
            tools: try checkout.tools(in: cache),
            programs: LedgerProgram.built, progress: progress)
    }
}
