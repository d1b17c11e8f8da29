import ArgumentParser
import Basics
import DrillEngine
import DrillRunner
import Evidence
import Foundation
import Gate
import GatePlanning
import Machines
import Provisioning

/// The command `drillctl gate`, which decides as CI does, and can also run missing drills and sign approvals.
struct OperatorsGate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "gate", abstract: GateCommand.configuration.abstract,
        discussion: GateCommand.configuration.discussion + "\n  $ drillctl gate --run && git push")

    @OptionGroup var gate: GateCommand
    @Flag(
        name: .customLong("run"),
        help:
            "First run the missing drills and checks, and commit the signed evidence to the branch drill-evidence. A line in git's pre-push hook sends it."
    )
    var runs = false
    @Option(
        help: ArgumentHelp(
            "Sign that you have reviewed the files or the losses with this digest. Copy it from the gate's refusal.",
            valueName: "sha256"))
    var approve: String?
    @OptionGroup var losses: DeclaredLosses
    @OptionGroup var output: OutputChoice

    func validate() throws {
        if !runs, !losses.mayDiffer.isEmpty {
            throw ValidationError(
                "--may-differ needs --run, since the verdict of the applied change records it.")
        }
        if runs, let option = gate.optionsOnlyForDeciding.first {
            throw ValidationError(
                "--run cannot be used with \(option). Run the gate again with it afterwards.")
        }
    }

    func run() async throws {
        guard runs || approve != nil else { return try gate.run() }
        let finalGate: GateCommand
        do {
            finalGate = try await addEvidence()
        } catch {
            prepareHook()
            guard let refusal = error as? RefusedRun else { throw error }
            print(refusal.text, terminator: "")
            throw ExitStatus.no
        }
        let leftBehind = finalGate.commitLeftBehind
        if let leftBehind { tell("HEAD has moved, and this decision is about \(leftBehind.prefix(12))") }
        try finalGate.run(beforeRefusal: prepareHook)
        // After an acceptance, the script may add a commit to the branch that is checked out.
        try gate.preparePush(isAccepted: leftBehind == nil)
    }

    private struct RefusedRun: Error { let text: String }

    /// A failed verdict or an approval must reach the server too, with whichever push comes next.
    private func prepareHook() { try? gate.preparePush(isAccepted: false) }

    /// Carries out `--approve` and `--run`, and returns the gate that then decides.
    private func addEvidence() async throws -> GateCommand {
        let key = try SigningKey.standard()
        if let approve {
            let files = try gate.approve(approve, signedBy: key)
            tell("approved: \(files.inWords)")
        }
        guard runs else { return gate }
        var pinned = self
        pinned.gate = try gate.pinningCommits()
        let shortfall = try pinned.gate.shortfall(signedBy: key)
        try await pinned.runAndPublish(shortfall, signedBy: key)
        return shortfall.isSigned ? pinned.gate.requiringSignature : pinned.gate
    }

    /// Runs the missing drills and checks, and commits their evidence even if they fail.
    private func runAndPublish(_ shortfall: Shortfall, signedBy key: SigningKey?) async throws {
        if let refusal = shortfall.refusal { throw RefusedRun(text: refusal) }
        try await runAll(shortfall, signedBy: key)
        if try shortfall.publish(signedBy: key, screen: Self.refuseSecrets) {
            tell("the evidence is committed to the branch drill-evidence")
        } else if !shortfall.isSigned, !shortfall.items.isEmpty {
            tell("the base has no key in .gate/keys, so this evidence stays here and does not count in CI")
        }
    }

    /// Runs the missing drills and checks, and asks the gate again after each `Apply`.
    ///
    /// `Apply` shows which data the change touches, and the gate may then require more drills.
    private func runAll(_ first: Shortfall, signedBy key: SigningKey?) async throws {
        var shortfall = first
        var applied: Set<String> = []
        var spares: GatePlan.Spares?
        // No case is applied twice: if the gate did not count the first pass, it would not count the second.
        while shortfall.refusal == nil, applied.isDisjoint(with: shortfall.casesToApply) {
            guard try await passes(shortfall, wanting: &spares), !shortfall.casesToApply.isEmpty else {
                break
            }
            applied.formUnion(shortfall.casesToApply)
            shortfall = try gate.shortfall(signedBy: key, hasSnapshot: true)
        }
        if let spares { spares.project.leaveSpares(spares.labs) }
    }

    /// Runs `Apply` if it is missing, and otherwise all missing drills and checks; returns whether they passed.
    private func passes(_ shortfall: Shortfall, wanting spares: inout GatePlan.Spares?) async throws -> Bool {
        guard !shortfall.items.isEmpty else { return true }
        let plan = try await GatePlan(of: shortfall, mayDiffer: losses.mayDiffer) {
            try await $0.buildingImages()
        }
        defer { plan.close() }
        answer(plan.forecast)
        return try await plan.passes(wanting: &spares)
    }

    /// Throws if a file contains a secret, because a commit cannot be removed from a protected branch.
    private static func refuseSecrets(in files: [URL]) throws {
        let scan = try SecretSearch.scan(knowing: .standard()) { try SecretStore(folder: $0).secrets() }
        let secrets = try files.flatMap { file in
            let (_, findings) = try scan.findings(at: file)
            return findings
        }
        guard let found = secrets.first else { return }
        throw DrillError(
            "the evidence is not committed, since it contains a secret", lastSeen: found.description,
            next: "fix what prints it, move the evidence folder away, and run this again")
    }
}

extension Shortfall {
    /// The missing cases of `Apply`, each named together with its profile.
    fileprivate var casesToApply: [String] {
        items.filter { $0.kind == .apply }.map { item in "\(item.profile): \(item.changeCase.name)" }
    }
}
