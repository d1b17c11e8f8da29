import DrillManifest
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
    /// The evidence folders that were read.
    let folders: [EvidenceStore]
    let verdicts: [ProvenVerdict]
    /// What a person must approve; nil if nothing.
    let approval: Approval?
    /// The same for what only the verdict of `Apply` shows, such as a declared loss.
    let outcomeApproval: Approval?
    let decision: Decision
    private let isDecided: Bool

    /// The keys that may commit to the evidence branch.
    var sealers: Set<PublicKey> { keys.union(keysOfBase) }
    var missingApproval: Approval? { isDecided ? nil : approval }

    /// Decides.
    ///
    /// - Parameter isForRun: Whether to judge the evidence folders as CI will once they are on the evidence branch.
    init(
        repository place: String, base revision: String?, evidence: String?, trustedHead: String?,
        requiresSignature: Bool, decided: String?, asked: Set<ChangeClass>, isForRun: Bool = false
    ) throws {
        let lab = try LabRepositories(around: place, base: revision)
        let now = Date()
        let changed = lab.changed
        let project = lab.project.repository
        let branch = try EvidenceBranch(of: changed.repository)
        if isForRun { try branch.requireWholeClone() }
        let base = lab.project.base
        let head = lab.project.head
        // The change's own configuration is read even if it is not applied: if an unreadable one were promoted, no later change
        // could be.
        var configurationOfHead = try Self.configuration(in: project, at: head)
        if !lab.isProjectChanged {
            configurationOfHead.clone = try ChangedClone(
                in: lab, among: lab.clones(of: configurationOfHead, at: head))
        }
        var configurationOfBase =
            base == head ? configurationOfHead : try Self.configuration(in: project, at: base)
        configurationOfBase.otherSide = Array(configurationOfHead.profiles.values)
        configurationOfHead.otherSide = Array(configurationOfBase.profiles.values)
        let change = try changed.repository.change(from: changed.base, to: changed.head)
            .below(configurationOfHead.clone?.place ?? "")

        let toDecide = [configurationOfBase, configurationOfHead].flatMap {
            Classification(of: change, by: $0).toDecide
        }
        let keysOfBase = try Self.keys(in: project, at: base)
        let approval = try Approval(of: toDecide, in: changed, clone: configurationOfHead.clone)
        // A person's decision is bound to file contents, so it does not cover a later commit that changes them.
        func isApproved(_ approval: Approval?) -> Bool {
            guard let approval else { return false }
            return decided?.split(separator: ",").contains(approval.digest[...]) == true
                || branch.approves(
                    approval.subject, by: keysOfBase, withinDays: configurationOfBase.policy.maxAgeDays,
                    of: now)
        }
        let isDecided = isApproved(approval)
        let (configuration, deciding) = isDecided ? (configurationOfHead, head) : (configurationOfBase, base)
        let keys = try Self.keys(in: project, at: deciding)
        let clones = try lab.clones(of: configuration, at: deciding)

        let requiresSignature = requiresSignature || (isForRun && !keys.isEmpty)
        let source = try EvidenceSource(
            named: evidence, in: project.path, branch: branch, trusting: keys.union(keysOfBase),
            prefersBranch: requiresSignature && !isForRun)
        defer { source.close() }
        let kept = try trustedHead.map { try ChainHead(contentsOf: URL(filePath: $0)) }
        let trails = try Trails(in: source, trusting: keys, against: kept)
        let files: [String: [Material: String]] = try project.profiles(at: head).reduce(into: [:]) {
            $0[$1] = try project.materials(at: head, profile: $1)
                .merging(project.subjects(at: head, profile: $1)) { $1 }
            $0[$1]?[.clones] = Material.ofClones(
                try clones[$1, default: [:]].mapValues { try $0.repository.content(at: $0.head) })
        }
        let rows = try RowMaterials(in: project, at: head, files: files)
        var reader = VerdictReader(in: lab, storedSections: rows.storedSections(of: configuration.map.rows))
        var gate = PromotionGate(
            configuration: configuration,
            verdicts: trails.cases.map { reader.read($0) },
            evidenceProblems: trails.problems,
            unplayed: lab.isProjectChanged
                ? try Self.unplayed(change, in: project, at: head, by: configuration) : [],
            requiresSignature: requiresSignature, reserved: toDecide, isDecided: isDecided, asked: asked,
            now: now, materials: rows.materials(of:),
            profiles: try configuration.policy.checks.keys.reduce(into: [:]) {
                $0[$1] = try ProfileDigests(
                    head: files[$1] ?? [:], base: lab.digest(ofLab: $1, at: changed.base))
            })
        gate.changedFiles = Self.changedFiles(in: lab, clones: clones, by: configurationOfHead)
        if configuration.policy.emptySectionMustFail {
            let (controls, problems) = try trails.controls()
            gate.controls = ControlJudge(
                controls: controls.map(VerdictReader.verdict), problems: problems,
                checks: configurationOfHead.profiles.compactMapValues(\.checks),
                requiresSignature: requiresSignature)
        }
        if configuration.policy.badNightMustPass {
            gate.badNight = try NightJudge(
                of: configuration.map.rows, checks: configurationOfHead.profiles.compactMapValues(\.checks))
        }
        self.lab = lab
        self.configuration = configuration
        self.clones = clones
        self.keys = keys
        self.keysOfBase = keysOfBase
        folders = source.folders
        verdicts = gate.verdicts
        self.approval = approval
        self.isDecided = isDecided
        let unapproved = try gate.decide(change)
        let outcome = unapproved.drills.flatMap(\.toApprove)
        // An edit of the manual changes nothing about a loss.
        let causes = outcome.isEmpty ? [] : unapproved.touches.map(\.path)
        let outcomeApproval = try Approval(
            of: causes, with: outcome, in: changed, clone: configurationOfHead.clone)
        self.outcomeApproval = outcomeApproval
        gate.isOutcomeApproved = isApproved(outcomeApproval)
        decision = try gate.isOutcomeApproved ? gate.decide(change) : unapproved
    }

    /// What has to be done for the change to pass, one action for each line.
    func supply() -> [String] {
        Supply.lines(
            for: decision, under: configuration, digest: missingApproval?.digest,
            outcomeDigest: outcomeApproval?.digest,
            base: String(lab.changed.base.prefix(12)))
    }

    private static func configuration(in repository: Repository, at commit: String) throws(GateError)
        -> GateConfiguration
    {
        do throws(GateError) {
            let paths = try repository.regularFiles(at: commit).map(\.path)
            try repository.preloadYAML(at: commit)
            return try GateConfiguration(among: paths, links: repository.links(at: commit)) {
                path throws(GateError) in
                guard let text = try repository.text(path, at: commit) else {
                    throw GateError("there is no \(path)")
                }
                return text
            }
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
                throw GateError("\(file) at \(commit.prefix(12)) is not a public key from 'drillctl key new'")
            }
            keys.insert(key)
        }
        return keys
    }

    /// Lists the files that have changed since a verdict, as far as git still has what was drilled.
    private static func changedFiles(
        in lab: LabRepositories, clones: [String: [String: LabRepositories.Member]],
        by configuration: GateConfiguration
    ) -> @Sendable (ProvenVerdict) -> [String] {
        func since(in member: LabRepositories.Member) -> @Sendable (String) -> [String] {
            let git = Git(in: member.repository.path)
            let head = member.head
            return {
                (try? git.entries([
                    "diff-tree", "-r", "-z", "--name-only", "--end-of-options", $0, head, "--",
                ])) ?? []
            }
        }
        let inProject = since(in: lab.project)
        let inClones = clones.mapValues { $0.mapValues(since) }
        return { verdict in
            var paths = inProject(verdict.commit).filter {
                configuration.profiles[verdict.profile]?.isBound(to: $0) == true
            }
            for (name, content) in verdict.clones {
                paths += (inClones[verdict.profile]?[name]?(content) ?? []).map {
                    "\(SeededClone.place(of: name))/\($0)"
                }
            }
            return paths.sorted()
        }
    }
}
