import Basics
import Boundary
import DrillEngine
import DrillLab
import DrillManifest
import Evidence
import FaultsAndProbes
import Foundation
import JobWatching
import Machines
import Provisioning
import Runbooks
import StrictYAML
import Surveys

/// The services, probes and stores of a running lab that worked when they were tried.
struct LabContents: Sendable {
    var services: [FoundService] = []
    var probes: [(name: String, yaml: String)] = []
    var data: [FoundData] = []
    /// The drills that can be drafted without trying a runbook section.
    var firstDrills: [DraftedDrill] = []
    /// A drill that crashes a service which restarts by itself; it is added only if no other drill kills a service.
    var crash: DraftedDrill?
    /// One sentence for each thing that was found but that no probe or store covers.
    var gaps: [String] = []

    /// Adds the stores that work, and adds a gap for data that no store covers.
    mutating func addStores(foundBy search: StoreSearch, in lab: LabAccess) async throws {
        let tried = try await search.tryAll(in: lab)
        data += tried.data
        gaps += tried.gaps
    }

    /// The service for a unit or a container that a survey has found.
    func service(_ item: LabSurvey.Item) -> FoundService {
        services.first { $0.name == item.name && $0.machine == item.place }
            ?? FoundService(unit: item.name, on: item.place)
    }
}

/// The second `init`: adds probes and stores from the lab that is up, and a drill for each section that has none.
struct DraftCompletion {
    private var profile: Profile
    private let project: Checkout
    private let lab: LabAccess
    private var edit: ProjectEdit
    private var result = NewProject.Result()

    var hasBase: Bool { profile.manifest.base != nil }

    /// Nil unless the lab of a profile is up.
    init?(of name: String, in repository: String) throws {
        let project = Checkout(path: repository)
        // If the draft no longer fits the repository, return nil, so that `init` writes it again.
        guard let profile = try? Self.profile(name, of: project), let lab = try LabAccess(of: profile) else {
            return nil
        }
        self.profile = profile
        self.project = project
        self.lab = lab
        edit = try ProjectEdit(
            ofProfile: name, manifestFile: "\(profile.folder)/\(ProfileManifest.fileName)",
            mapFile: project.recoveryMap)
    }

    private static func profile(_ name: String, of project: Checkout) throws -> Profile {
        let manifest = try ProfileManifest(
            folder: "\(project.path)/drills/\(name)", name: "drills/\(name)/\(ProfileManifest.fileName)")
        return try Profile(name: name, manifest: manifest, collections: project.ansibleCollections)
    }

    /// Completes the draft, and saves after each drill, so that Ctrl-C loses nothing that is already drafted.
    ///
    /// - Parameter found: The page that seems to be the runbook, for a manifest that names none.
    mutating func write(runbook found: RunbookChoice?, in environment: () throws -> DrillEnvironment)
        async throws -> NewProject.Result
    {
        Reporter.shared.tell("reading the lab \(lab.id), and trying probes and stores on it …")
        let isFirst = try edit.removeOpenDrill(on: lab.machines) || edit.names(under: "drills") == nil
        let contents =
            try await hasBase
            ? readCluster(runbook: found, isFirst: isFirst) : readMachines(isFirst: isFirst, in: environment)
        result.notes += contents.gaps.map { "not covered: \($0)" }
        try fill("probes", with: contents.probes, replacing: [ProjectDraft.openProbe])
        try fill(
            "stores", with: contents.data.map { ($0.name, $0.yaml) },
            replacing: lab.machines.map(ProjectDraft.openStore))
        try await addUntried(contents.firstDrills.filter { isFirst || $0.section != Runbook.noSection })
        try save()
        profile = try Self.profile(profile.name, of: project)
        try await draftLogins()
        let sections = try await openSections()
        var trials = try SectionTrials(
            of: profile, contents, playsTime: profile.provisioningTime(by: environment().timings))
        if !sections.isEmpty {
            try await trials.run(sections, in: environment().prepare()) { section, outcome in
                switch outcome {
                case .drill(let drill): try add([drill])
                case .none(let reason): leaveOut(section.title, because: reason)
                }
                try save()
            }
        }
        if isFirst, let crash = contents.crash,
            try !edit.rows.contains(where: { $0.cases == [crash.caseName] })
        {
            try add([crash])
            try save()
        }
        result.notes += trials.notes
        let data = try await table(from: trials.coverage, in: environment())
        result.data = data
        if result.written.isEmpty { result.notes.append("nothing was added") }
        return result
    }

    /// Only the user knows a password, so each entry is a comment.
    private mutating func draftLogins() async throws {
        let pages: [String]
        do {
            pages = try await profile.loginPages { [lab] words, input in
                try await lab.output(
                    of: LabCommand(words.map(\.asShellWord).joined(separator: " "), on: nil), input: input)
            }
        } catch  where !Task.isCancelled {
            return result.notes.append("it is not known which sites ask for a login: \(error)")
        }
        let known = profile.manifest.logins.map(\.url)
        let new = pages.filter {
            !known.contains($0) && !edit.manifest.has("{url: \(YAMLText.quoted($0)), user")
        }
        guard !new.isEmpty else { return }
        edit.add(commentedLogins: new)
        try save()
        result.notes.append(
            "not covered: the pages behind \(new.inWords); next: complete the comment about `logins` in the manifest"
        )
    }

    /// Builds the data table; a verdict counts only if its drill and its runbook section have not changed since.
    private mutating func table(from coverage: DataCoverage?, in environment: DrillEnvironment) async throws
        -> DataTable?
    {
        let store = environment.evidence
        let profile = try Self.profile(profile.name, of: project)
        let all = ((try? store.endedCases(of: store.runs())) ?? []).map(\.verdict).filter {
            $0.sandbox.profile == profile.name && $0.mutation == nil
        }
        let verdicts = profile.caseOutlines.compactMap { one -> Verdict? in
            guard !all.isEmpty, let plan = try? environment.plan(drill: one.drill, case: one.name) else {
                return nil
            }
            return all.last {
                ($0.drill, $0.case, $0.section?.sha256, $0.drillSHA256) == (
                    one.drill, one.name, plan.section.sha256, plan.drillSHA256
                )
            }
        }
        guard let coverage else { return try await DataTable.seen(in: environment, verdicts: verdicts) }
        return coverage.table(in: environment, verdicts: verdicts)
    }

    /// Tries the parts of a rebooted lab; before a reboot, units may run that no boot starts, whose probes would fail.
    private mutating func tryLab(in environment: () throws -> DrillEnvironment) async throws -> WorkingParts {
        let started = try await PlayCheck(of: profile, cache: .standard()).startedUnits
        guard !lab.hasBooted else { return try await WorkingParts(lab, started: started) }
        result.notes.append(
            "\(lab.id) has never been rebooted, so the probes come from a new lab after its boot; "
                + "what no boot starts has no probe")
        return try await ScratchSandbox.with(environment().prepare()) { [profile] scratch in
            try await WorkingParts(
                LabAccess(profile.testbed(in: scratch.system.sandbox), of: profile), started: started)
        }
    }

    private mutating func readMachines(isFirst: Bool, in environment: () throws -> DrillEnvironment)
        async throws -> LabContents
    {
        let tried = try await Reporter.shared.preparing("trying the lab") {
            try await tryLab(in: environment)
        }
        guard isFirst else { return tried.contents }
        if !tried.notBooted.isEmpty {
            result.notes.append(
                "a boot does not start \(tried.notBooted.map(\.label).inWords), so PowerCut will fail")
        }
        guard HostFiles.text(profile.runbookPath) == ProjectDraft.emptyRunbook,
            let service = tried.contents.services.first(where: { !$0.isStock })
        else { return tried.contents }
        let block = "```sh\nssh \(service.machine) sudo \(service.start.script)\n```"
        try HostFiles.write(
            "# Recovery\n\n## \(service.stem) is down\n\nStart it:\n\n\(block)\n", to: profile.runbookPath)
        result.written.append(project.relativePath(of: profile.runbookPath))
        return tried.contents
    }

    private mutating func readCluster(runbook found: RunbookChoice?, isFirst: Bool) async throws
        -> LabContents
    {
        let tried = try await Reporter.shared.preparing("trying the lab") { [lab] in
            try await TriedCluster(lab)
        }
        // A page with the default name is the runbook even without a `runbook` key, but it needs that key's settings too.
        let hasRunbook = try isFirst ? edit.names(under: "runbook") != nil : profile.manifest.hasRunbook
        let procedures = try hasRunbook ? profile.runbook().procedures : found?.procedures ?? []
        var draft = try ClusterDrills(
            following: procedures.filter(\.hasSteps), besides: edit.names(under: "drills") ?? []
        ) { [edit] in try edit.isOpen($0.title) }
        draft.addDisasters(
            worker: lab.machines.dropFirst().last, usesVault: profile.gitOps?.usesVault == true)
        if let found, !hasRunbook {
            try edit.add(GitOpsDraft.settings(ofRunbook: found.path), under: "runbook")
            result.choices.append("runbook: \(found.path)")
        }
        try await addValues(for: procedures.flatMap(\.sections))
        let sections = draft.sections.filter { !profile.manifest.runbook.namesSections(of: $0.key) }
        if !sections.isEmpty { try edit.add(sections.values.sorted(), under: "sections", in: "runbook") }
        result.notes += draft.notes
        var contents = tried.contents
        contents.firstDrills = draft.drills
        return contents
    }

    /// Maps what only the owner's computer and his cluster have to the lab's counterparts.
    private mutating func addValues(for sections: [Section]) async throws {
        var seen: Set<String> = []
        let values = sections.flatMap(OwnersLines.values).filter { seen.insert($0.written).inserted }
        var lines: [String] = []
        for value in values where try await !lab.succeeds(LabCommand(value.test)) {
            if let here = value.here {
                lines.append("\(YAMLText.quoted(value.written)): \(YAMLText.quoted(here))")
                result.choices.append("stand-in: `\(value.written)` is `\(here)`")
            } else {
                result.notes.append(
                    "the lab lacks the file of `\(value.written)` in line \(value.line); next: map that under `runbook.values`"
                )
            }
        }
        if !lines.isEmpty { try edit.add(lines, under: "values", in: "runbook") }
    }

    /// Adds drills without trying their sections, and skips a drill whose section `validate` would refuse.
    private mutating func addUntried(_ drills: [DraftedDrill]) async throws {
        for drill in drills {
            if drill.section != Runbook.noSection {
                try edit.add(stepRules: drill.stepRules)
                try save()
                profile = try Self.profile(profile.name, of: project)
                guard try await prepare(drill.section) == nil else { continue }
            }
            try add([drill])
        }
    }

    /// Gives a section's manual steps their entries, and says why no drill can follow it even then; nil if one can.
    private mutating func prepare(_ title: String) async throws -> String? {
        try draftManualSteps(of: title)
        let map = try RecoveryMap(
            text: ProjectDraft.map(rows: [MapDraft.row(profile.name, title, drill: "Trial")]), name: "")
        return try await RunbookJudgement(
            of: profile.runbook(), rows: map.rows, profile: profile.knowledge(cache: .standard()),
            only: [DrillCase(drill: "Trial", name: ProjectDraft.firstCase)]
        ).obstacles.first.map { "\($0)" }
    }

    private mutating func draftManualSteps(of title: String) throws {
        let manifest = profile.manifest
        let named = manifest.operatorSide.manualSteps
        let file =
            named.map { "\(manifest.files.folder)/\($0)" } ?? "\(profile.folder)/\(ManualStepsDraft.fileName)"
        let section = try? profile.runbook().section(titled: title, drill: title, case: nil)
        let draft = try ManualStepsDraft(
            for: [section].compactMap(\.self), besides: profile.knowledge(cache: .standard()).playedItems)
        // A file that the manifest does not name is the user's.
        guard !draft.items.isEmpty, named != nil || HostFiles.text(file) == nil,
            RunbookChoice.isQuotable(project.relativePath(of: profile.runbookPath), in: project.path)
        else { return }
        if named == nil {
            let path = Checkout(path: manifest.files.folder).relativePath(of: file)
            try edit.add(["manualSteps: \(YAMLText.quoted(path))"], under: "operator")
        }
        try HostFiles.write(draft.text(after: HostFiles.text(file)), to: file)
        result.written.append(project.relativePath(of: file))
        result.notes.append(draft.note(about: project.relativePath(of: file)))
        try save()
        profile = try Self.profile(profile.name, of: project)
    }

    /// Adds entries to a key that has a TODO, or that the manifest lacks.
    private mutating func fill(
        _ key: String, with entries: [(name: String, yaml: String)], replacing todos: [String]
    ) throws {
        guard try edit.remove(drafted: todos) || edit.names(under: key) == nil else { return }
        let own = try edit.names(under: key) ?? []
        let new = entries.filter { !own.contains($0.name) }
        try edit.add(new.map { "\($0): \($1)" }, under: key)
        result.choices.append(
            "\(key): \(new.isEmpty ? "none was found" : new.map(\.name).joined(separator: ", "))")
    }

    /// The sections without a drill that a drill could follow; each is waived until it has one.
    private mutating func openSections() async throws -> [Section] {
        guard profile.manifest.hasRunbook else { return [] }
        let runbook = try profile.runbook()
        let drilled =
            try edit.rows.map { ($0.section, $0.drill) } + runbook.procedures.map { ($0.title, $0.title) }
        let followed = drilled.flatMap { section, drill in
            runbook.sections(titled: section, drill: drill).map(\.title).filter { $0 != section }
        }
        // In a README, the first `init` may have chosen one part of a longer chapter.
        let titles = try (runbook.procedures.map(\.title) + edit.removedSections).distinct.filter {
            try edit.isOpen($0) && !followed.contains($0)
        }
        try edit.waive(titles.filter(runbook.procedures.map(\.title).contains))
        try save()
        var open: [Section] = []
        for title in titles {
            guard let section = try? runbook.section(titled: title, drill: title, case: nil),
                section.hasCommands
            else { continue }
            if let obstacle = try await prepare(title) {
                // The section is waived, so the check reads it only if it gets the file.
                let file = project.pathFromHere(to: profile.runbookPath).asShellWord
                let check = project.advice("runbook check \(file) --suggest", forProfile: profile.name)
                leaveOut(title, because: "\(obstacle); next: run `\(check)`")
            } else {
                open.append(section)
            }
        }
        return open
    }

    private mutating func add(_ drills: [DraftedDrill]) throws {
        for drill in drills { result.choices.append("drill \(try edit.add(drill)): \(drill.section)") }
    }

    private mutating func leaveOut(_ title: String, because reason: String) {
        result.choices.append("no drill for \"\(title)\": \(reason)")
    }

    private mutating func save() throws {
        result.written = try (result.written + edit.save().map(project.relativePath)).distinct
    }
}
