import Evidence
import Foundation
import Runbooks

/// One run of the gate, for a repository, a base and a trail of evidence.
struct Promotion {
    let lab: LabRepositories
    let configuration: GateConfiguration
    /// The clones that each profile seeds, by their names.
    let clones: [String: [String: LabRepositories.Member]]
    /// The keys that may approve, and those whose evidence counts; only an approved change makes them differ.
    let keysOfBase: Set<PublicKey>
    let keys: Set<PublicKey>
    /// The evidence folder, whether or not it was read.
    let folder: EvidenceStore
    let verdicts: [ProvenVerdict]
    /// What a person must approve; nil if nothing.
    let approval: Approval?
    let decision: Decision
    private let isDecided: Bool

    /// The keys that may commit to the evidence branch.
    var sealers: Set<PublicKey> { keys.union(keysOfBase) }
    var missingApproval: Approval? { isDecided ? nil : approval }

    /// Decides.
    ///
    /// - Parameter isForRun: Whether to judge the evidence folder as CI will once it is on the evidence branch.
    init(
        repository place: String, base revision: String?, evidence: String?, trustedHead: String?,
        requiresSignature: Bool, decided: String?, asked: Set<ChangeClass>, isForRun: Bool = false
    ) throws {
        let (lab, now) = (try LabRepositories(around: place, base: revision), Date())
        let (changed, project) = (lab.changed, lab.project.repository)
        let (base, head) = (lab.project.base, lab.project.head)
        // The change's own configuration is read even if it is not applied: if an unreadable one were promoted, no later change
        // could be.
        var configurationOfHead = try Self.configuration(in: project, at: head)
        if !lab.isProjectChanged {
            configurationOfHead.clone = try ChangedClone(
                in: lab, among: lab.clones(of: configurationOfHead, at: head))
        }
        let configurationOfBase =
            base == head ? configurationOfHead : try Self.configuration(in: project, at: base)
        let change = try changed.repository.change(from: changed.base, to: changed.head)
            .below(configurationOfHead.clone?.place ?? "")

        let toDecide = [configurationOfBase, configurationOfHead].flatMap {
            Classification(of: change, by: $0).toDecide
        }
        let (branch, keysOfBase) = (
            try EvidenceBranch(of: changed.repository), try Self.keys(in: project, at: base)
        )
        let approval = try Approval(of: toDecide, in: changed, clone: configurationOfHead.clone)
        // A person's decision is bound to file contents, so it does not cover a later commit that changes them.
        let isDecided =
            approval.map {
                decided == $0.digest
                    || branch.approves(
                        $0.subject, by: keysOfBase, withinDays: configurationOfBase.policy.maxAgeDays, of: now
                    )
            } ?? false
        let (configuration, deciding) = isDecided ? (configurationOfHead, head) : (configurationOfBase, base)
        let (keys, clones) = (
            try Self.keys(in: project, at: deciding), try lab.clones(of: configuration, at: deciding)
        )

        let requiresSignature = requiresSignature || (isForRun && !keys.isEmpty)
        let source = try EvidenceSource(
            named: evidence, in: project.path, branch: branch, trusting: keys.union(keysOfBase),
            choice: isForRun ? .folder : requiresSignature ? .branchFirst : .folderFirst)
        defer { source.close() }
        let kept = try trustedHead.map { try ChainHead(contentsOf: URL(filePath: $0)) }
        let trail = try TrailReader(source.store, of: project, trusting: keys, against: kept)
        let files: [String: [Material: String]] = try project.profiles(at: head).reduce(into: [:]) {
            $0[$1] = try project.materials(at: head, profile: $1)
                .merging(project.subjects(at: head, profile: $1)) { $1 }
            $0[$1]?[.clones] = Material.ofClones(
                try clones[$1, default: [:]].mapValues { try $0.repository.content(at: $0.head) })
        }
        var gate = PromotionGate(
            configuration: configuration,
            verdicts: trail.verdicts { try? lab.changedFiles(at: $0, profile: $1) },
            evidenceProblems: source.problems + trail.problems,
            unplayed: lab.isProjectChanged
                ? try Self.unplayed(change, in: project, at: head, by: configuration) : [],
            requiresSignature: requiresSignature, reserved: toDecide, isDecided: isDecided, asked: asked,
            now: now, materials: try Self.materials(in: project, at: head, files: files),
            profiles: try configuration.policy.checks.keys.reduce(into: [:]) {
                $0[$1] = try ProfileDigests(
                    head: files[$1] ?? [:], base: lab.changedFiles(at: changed.base, profile: $1))
            })
        if configuration.policy.emptySectionMustFail {
            let (controls, problems) = try trail.controls()
            gate.controls = ControlJudge(
                controls: controls, problems: problems,
                checks: configurationOfHead.profiles.compactMapValues(\.checks),
                requiresSignature: requiresSignature)
        }
        (self.lab, self.configuration, self.clones, self.keys, self.keysOfBase) = (
            lab, configuration, clones, keys, keysOfBase
        )
        (folder, verdicts, self.approval, self.isDecided) = (
            source.folder, gate.verdicts, approval, isDecided
        )
        decision = try gate.decide(change)
    }

    /// What has to be done for the change to pass, one action for each line.
    func supply() -> [String] {
        Supply.lines(
            for: decision, under: configuration, digest: missingApproval?.digest,
            base: String(lab.changed.base.prefix(12)))
    }

    private static func configuration(in repository: Repository, at commit: String) throws(GateError)
        -> GateConfiguration
    {
        do throws(GateError) {
            let paths = try repository.regularFiles(at: commit).map(\.path)
            var configuration = try GateConfiguration(among: paths) { path throws(GateError) in
                guard let text = try repository.text(path, at: commit) else {
                    throw GateError("there is no \(path)")
                }
                return text
            }
            for profile in configuration.profiles.values {
                configuration.markdownInputs.formUnion(
                    try repository.markdownInputs(of: profile.materials, at: commit))
            }
            return configuration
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
        _ change: Change, in repository: Repository, at commit: String, by configuration: GateConfiguration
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
        let check = MapCheck(map: configuration.map, runbooks: runbooks, drills: [:], today: Day(Date()))
        let strays = runbooks.sorted { $0.key < $1.key }.flatMap(\.value.problemsBeforeSections)
        return (strays + check.uncovered()).map(\.description)
    }

    private static func keys(in repository: Repository, at commit: String) throws -> Set<PublicKey> {
        var keys: Set<PublicKey> = []
        for file in try repository.names(in: GateConfiguration.keysFolder, at: commit)
        where file.hasSuffix(".pub") {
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
        let map = try repository.text(GateConfiguration.mapFile, at: commit).flatMap {
            try? RecoveryMap(text: $0, name: GateConfiguration.mapFile)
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
