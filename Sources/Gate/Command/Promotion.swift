import Evidence
import Foundation
import Runbooks

/// One run of the gate, for a repository, a base and a trail of evidence.
struct Promotion {
    let repository: Repository
    /// The commits that were compared.
    let base: String
    let head: String
    let decision: Decision
    private let isDecided: Bool
    private let law: Law

    init(
        repository folder: String, base revision: String, evidence: String?, trustedHead: String?,
        requiresSignature: Bool, decided: String?, asked: Set<ChangeClass>
    ) throws {
        let repository = try Repository(around: folder)
        let base = try repository.commit(revision)
        let head = try repository.commit("HEAD")
        let change = try repository.change(from: base, to: head)
        // The change's own law is read even if it is not applied: if an unreadable one were promoted, no later change
        // could be.
        let lawOfHead = try Self.law(in: repository, at: head)
        let lawOfBase = try Self.law(in: repository, at: base)
        let toDecide = [lawOfBase, lawOfHead].flatMap { Classification(of: change, by: $0).toDecide }
        // A person's decision is bound to file contents, so it does not cover a later commit that changes them.
        let isDecided = try !toDecide.isEmpty && decided == repository.digest(of: toDecide, at: head)
        let lawful = isDecided ? head : base
        let keys = try Self.keys(in: repository, at: lawful)
        let kept = try trustedHead.map { try ChainHead(contentsOf: URL(filePath: $0)) }
        if let evidence, !FileManager.default.fileExists(atPath: evidence) {
            throw GateError("there is no evidence folder \(evidence): name the one that holds chain.jsonl")
        }
        let store = evidence.map { EvidenceStore(root: URL(filePath: $0)) } ?? .standard(in: repository.path)
        let trail = try TrailReader(store, of: repository, trusting: keys, against: kept)
        let law = isDecided ? lawOfHead : lawOfBase
        let files: [String: [Material: String]] = try repository.profiles(at: head).reduce(into: [:]) {
            $0[$1] = try repository.materials(at: head, profile: $1)
                .merging(repository.subjects(at: head, profile: $1)) { $1 }
        }
        var gate = PromotionGate(
            law: law, verdicts: trail.verdicts(), evidenceTroubles: trail.troubles,
            unplayed: try Self.unplayed(change, in: repository, at: head, by: law),
            requiresSignature: requiresSignature, reserved: toDecide,
            isDecided: isDecided, asked: asked, now: Date(),
            materials: try Self.materials(in: repository, at: head, files: files),
            profiles: try law.policy.checks.keys.reduce(into: [:]) {
                $0[$1] = try ProfileDigests(
                    head: files[$1] ?? [:], base: repository.subjects(at: base, profile: $1)[.plays])
            })
        if law.policy.emptySectionMustFail {
            let (controls, troubles) = try trail.controls()
            gate.controls = ControlJudge(
                controls: controls, troubles: troubles, checks: lawOfHead.profiles.compactMapValues(\.checks),
                requiresSignature: requiresSignature)
        }
        (self.repository, self.base, self.head, self.isDecided) = (repository, base, head, isDecided)
        self.law = law
        decision = try gate.decide(change)
    }

    /// What has to be done for the change to pass, one action for each line.
    func supply() throws -> [String] {
        let mustDecide = !decision.toDecide.isEmpty && !isDecided
        return Supply.lines(
            for: decision, under: law,
            digest: mustDecide ? try repository.digest(of: decision.toDecide, at: head) : nil,
            base: String(base.prefix(12)))
    }

    private static func law(in repository: Repository, at commit: String) throws(GateError) -> Law {
        do throws(GateError) {
            let paths = try repository.regularFiles(at: commit).map(\.path)
            var law = try Law(among: paths) { path throws(GateError) in
                guard let text = try repository.text(path, at: commit) else {
                    throw GateError("there is no \(path)")
                }
                return text
            }
            for profile in law.profiles.values {
                law.markdownInputs.formUnion(try repository.markdownInputs(of: profile.materials, at: commit))
            }
            return law
        } catch {
            throw GateError(
                "at \(commit.prefix(12)), \(error.description) (the gate cannot decide without this file: docs/gate.md)"
            )
        }
    }

    /// The parts of the changed runbooks that no drill plays: sections, and steps above the first heading.
    ///
    /// Nothing could show that these recover anything. Sections with a waiver are left out.
    private static func unplayed(
        _ change: Change, in repository: Repository, at commit: String, by law: Law
    ) throws -> [String] {
        var runbooks: [String: Runbook] = [:]
        let changed = Set(change.files.map(\.path))
        for profile in try repository.profiles(at: commit) {
            let files = repository.profile(profile, at: commit)
            guard changed.contains(where: { $0.hasPrefix(files.path("")) }) else { continue }
            // The manifest says which file is the runbook and how it is read, so its change is the runbook's too.
            let names = [
                files.path(try repository.runbookSettings(of: profile, at: commit).path),
                "\(files.folder)/\(ProfileMaterials.manifest)",
            ]
            guard names.contains(where: changed.contains) else { continue }
            runbooks[profile] = try repository.runbook(of: profile, at: commit)
        }
        let check = MapCheck(map: law.map, runbooks: runbooks, drills: [:], today: Day(Date()))
        let strays = runbooks.sorted { $0.key < $1.key }.flatMap(\.value.problemsBeforeSections)
        return (strays + check.uncovered()).map(\.description)
    }

    private static func keys(in repository: Repository, at commit: String) throws -> Set<PublicKey> {
        var keys: Set<PublicKey> = []
        for file in try repository.names(in: Law.keysFolder, at: commit) where file.hasSuffix(".pub") {
            guard let text = try repository.text(file, at: commit), let key = PublicKey(pem: text) else {
                throw GateError("\(file) at \(commit.prefix(12)) is no public key of 'drillctl key new'")
            }
            keys.insert(key)
        }
        return keys
    }

    /// The digests, at a commit, of everything that a verdict on a row of the map depends on.
    private static func materials(
        in repository: Repository, at commit: String, files: [String: [Material: String]]
    ) throws -> @Sendable (RecoveryMap.Row) -> [Material: String] {
        let map = try repository.text(Law.mapFile, at: commit).flatMap {
            try? RecoveryMap(text: $0, name: Law.mapFile)
        }
        var runbooks: [String: Runbook] = [:]
        for profile in try repository.profiles(at: commit) {
            runbooks[profile] = try? repository.runbook(of: profile, at: commit)
        }
        return { [runbooks] row in
            var materials = files[row.profile] ?? [:]
            let section = try? runbooks[row.profile]?.section(
                titled: row.section, drill: row.drill, case: nil)
            materials[.section] = section?.sha256
            materials[.mapRow] =
                (try? map?.row(profile: row.profile, drill: row.drill, section: row.section))?.sha256
            return materials
        }
    }
}
