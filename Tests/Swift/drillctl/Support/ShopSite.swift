import DrillLab
import DrillManifest
import Evidence
import Foundation
import Testing

@testable import DrillEngine

/// The tutorial's shop with the rules that the released `init` wrote, in which drills leave evidence as the engine does.
struct ShopSite {
    static let manifest = "drills/sandbox/profile.yml"

    /// A policy that asks for the drills, and for no more than is named here.
    static func policy(controls: Bool = false, apply: Bool = false) -> String {
        """
        maxAgeDays: 40
        grants: []
        emptySectionMustFail: \(controls)
        checks: {sandbox: {ansible: [\(apply ? "Apply" : "")]}}

        """
    }

    let site: GateSite
    var store: EvidenceStore { EvidenceStore(root: URL(filePath: "\(site.program.scratch)/evidence")) }

    /// Makes the shop, with a key that its base trusts; `edit` changes the base's files.
    init(_ edit: (inout [String: String]) -> Void = { _ in }) throws {
        let shop = "\(Program.checkout)/Tests/Released/shop"
        var files: [String: String] = [:]
        for path in try FileManager.default.subpathsOfDirectory(atPath: shop) {
            files[path] = try? String(contentsOfFile: "\(shop)/\(path)", encoding: .utf8)
        }
        files[".gate/policy.yml"] = Self.policy()
        edit(&files)
        site = try GateSite(files, copying: [])
        _ = try SigningKey.create(at: "\(site.program.scratch)/key")
        let key = try String(contentsOfFile: "\(site.program.scratch)/key.pub", encoding: .utf8)
        try site.commit([".gate/keys/operator.pub": key])
        try site.git("tag", "--force", "base")
    }

    /// Replaces words in a file, or without them adds a line to it, and commits that.
    func edit(_ path: String, _ words: String? = nil, to other: String = "# edited\n") throws {
        let text = try String(contentsOfFile: "\(site.repository)/\(path)", encoding: .utf8)
        let edited = words.map { text.replacing($0, with: other) } ?? text + other
        try #require(edited != text)
        try site.commit([path: edited])
    }

    /// Stores one run of the cases as they are checked out, and returns its name.
    ///
    /// - Parameters:
    ///   - runbook: What CLUSTER_RECOVERY names.
    ///   - clone: Another checkout to drill, which has its own evidence folder.
    ///   - variants: Variants of the bad night to drill instead of the plain cases.
    @discardableResult
    func drill(
        _ result: Verdict.Result = .passed, empty: Bool = false, signed: Bool = true, runbook: String = "",
        in clone: String? = nil, builtFrom: String? = nil, variants: [String] = [],
        change: (inout Verdict) -> Void = { _ in }
    ) throws -> String {
        let store = clone.map { EvidenceStore.standard(in: $0, environment: [:]) } ?? self.store
        let checkout = try Checkout(from: clone ?? site.repository, environment: [:])
        let profile = try checkout.profile(
            named: "sandbox", as: Settings(variables: ["CLUSTER_RECOVERY": runbook]))
        let environment = try DrillEnvironment(
            checkout: checkout, profile: profile, provider: Providers.named("containers")
        ) { _ in }
        var record = RunRecord()
        (record.shelf, record.profile) = (empty ? .controls : .verdicts, profile.name)
        record.boundary = [.init(check: "connect", ok: true, seen: "unreachable", seconds: 0)]
        record.digests = try checkout.digests(of: profile)
        record.digests.builtFrom = builtFrom
        let run = try (empty ? store.mutations : store).openRun(
            record, signedBy: signed ? SigningKey(contentsOf: "\(site.program.scratch)/key") : nil)
        var selection = Selection(cases: variants)
        selection.isBadNight = !variants.isEmpty
        for one in try selection.choose(from: profile, in: checkout).cases {
            var plan = try environment.plan(drill: one.drill, case: one.plain.name)
            (plan.caseName, plan.variant) = (one.name, one.variant)
            plan.mutation = empty ? Mutation.emptySection.name : nil
            var verdict = plan.naming(Verdict(drill: "", case: ""))
            verdict.sandbox = .init(of: record)
            (verdict.commit, verdict.dirty) = (try site.git("-C", checkout.path, "rev-parse", "HEAD"), false)
            (verdict.result, verdict.recoverySeconds) = (result, 225)
            verdict.reason = result == .passed ? "healthy" : "Redis does not answer"
            verdict.fault = .init(kind: "stop", target: "store", confirmed: true)
            change(&verdict)
            let evidence = try run.beginCase(verdict, redactor: .none)
            try DrilledSite.recover(evidence, &verdict)
            try evidence.finish(verdict)
        }
        return run.id
    }

    /// Expects that the gate accepts the change, signatures required.
    func expectAccepted(sourceLocation: SourceLocation = #_sourceLocation) async throws {
        let ended = try await site.gate("--require-signature")
        #expect(ended.exit == 0, "\(ended)", sourceLocation: sourceLocation)
    }

    /// Expects that the gate refuses the change with all these words, signatures required.
    func expectRefused(_ words: String..., sourceLocation: SourceLocation = #_sourceLocation) async throws {
        let ended = try await site.gate("--require-signature")
        #expect(
            ended.exit == 1 && words.allSatisfy(ended.out.contains), "\(ended)",
            sourceLocation: sourceLocation)
    }
}
