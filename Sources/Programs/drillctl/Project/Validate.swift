import ArgumentParser
import Boundary
import DrillEngine
import DrillLab
import DrillManifest
import DrillRunner
import Evidence
import Foundation
import Gate
import Machines
import ProjectSetup
import Runbooks
import StrictYAML

/// Checks all of a project that can be checked without a machine.
struct Validate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Check a profile and the files it names, without starting a machine.",
        discussion: """
            Reads the manifest, parity.yml, the sandbox's inventory, the playbooks, the sections that are \
            drilled, RECOVERY_MAP.md and .gate/. It reports each mistake with its file and line. It also \
            reports each TODO that `drillctl init` cannot fill in, any address of prod in the inventory, each task \
            that needs its own kernel, and each file that the plays need but a sandbox would not get. \
            Ansible runs without a network and without your home folder. It prints `valid` only if it could \
            read all of the plays.

            Exits 0 when nothing is wrong, 1 when something is, 2 when there is no project.

            Example:
              $ drillctl validate
            """)

    @Option(help: ArgumentHelp("Only this profile. (default: all)", valueName: "name")) var profile: String?

    func run() async throws {
        let found = try Checkout()
        let checkout = profile.map(found.project) ?? found
        guard checkout.kind != .installation || profile != nil else {
            throw DrillError("there is no project here", next: "run `drillctl init` in your repository")
        }
        if let profile { _ = try checkout.folder(ofProfile: profile) }
        let names = profile.map { [$0] } ?? checkout.profileNames
        var problems: [String] = []
        var gaps: [String] = []
        var unread = 0
        var drafts: [String] = []
        async let ofMap = MapCommand.check(of: checkout).problems().map(\.description)
        for name in names {
            let found = try await Interrupt.guarding("the check of the plays") {
                try await Self.check(name, in: checkout)
            }
            problems += found.problems
            unread += found.unread
            gaps += found.gaps.map { "\(name): \($0)" }
            if found.isDraft { drafts.append(name) }
        }
        do {
            problems +=
                try await ofMap + TestPackage(of: checkout).problems()
        } catch {
            problems.append("\(error)")
        }
        if FileManager.default.fileExists(atPath: "\(checkout.path)/.gate") {
            problems += GateConfiguration.problem(in: checkout.path).map { [$0] } ?? []
            gaps += GateConfiguration.omissions(in: checkout.path).map { "note: \($0)" }
        }
        for (folder, place) in GateSetup(of: checkout).repositories {
            problems += GateConfiguration.refusedWorkflows(in: folder, of: checkout.path).map { place + $0 }
        }
        // An unreadable file makes several checks report the same line, so duplicates are removed.
        let lines = problems.flatMap { $0.replacing(checkout.path + "/", with: "").split(separator: "\n") }
        let distinct = lines.enumerated().filter { lines.firstIndex(of: $1) == $0 }.map {
            String($1).withoutControls
        }
        for line in distinct { answer(line) }
        for gap in gaps { tell(gap.withoutControls) }
        let clean = unread == 0 ? "valid" : "nothing to fix so far, but not all of the plays could be read"
        answer("\(names.joined(separator: ", ")): \(distinct.isEmpty ? clean : "\(distinct.count) to fix")")
        if !distinct.isEmpty { throw ExitStatus.no }
        for name in drafts {
            let commands = ["up", "init"].map { checkout.advice($0, forProfile: name) }
            answer(
                "next: \(commands.joined(separator: " && ")), which fills in the probes, stores and drills")
        }
    }

    private struct Findings {
        var problems: [String] = []
        var gaps: [String] = []
        /// How many parts of the plays could not be read.
        var unread = 0
        /// Whether the second `init` is still to come.
        var isDraft = false
    }

    private static func check(_ name: String, in checkout: Checkout) async throws -> Findings {
        var errors: [String] = []
        func attempt(_ check: () async throws -> Void) async throws {
            do { try await check() } catch {
                try Task.checkCancellation()
                errors.append("\(error)")
            }
        }
        var loaded: Profile?
        try await attempt { loaded = try checkout.profile(named: name, as: Settings(variables: [:])) }
        guard let profile = loaded else { return Findings(problems: errors) }
        try await attempt { try profile.checkParityManifest() }
        let open = OpenParts(of: profile)
        var found = Findings(isDraft: !open.isEmpty)
        found.problems = profile.manifest.unfinished.filter { !open.contains($0) }.map(\.description)
        try await attempt {
            let plays = try await PlayCheck(of: profile, cache: .standard())
            found.problems += plays.problems
            found.gaps += plays.unread + plays.notes + profile.manifest.notesOnConfirms
            found.unread = plays.unread.count
        }
        try await attempt {
            let judgement = try await RunbookCheckInput(path: nil, profile: name, manifest: nil, map: nil)
                .judgement()
            let command = checkout.advice("runbook check", forProfile: name)
            let drilled = judgement.sections.filter { !$0.drills.isEmpty }
            // A section whose drill is not drafted yet stops no lab. The second `init` waives it until it is drillable.
            let waiting = drilled.filter {
                $0.isOfSection && !$0.reasons.isEmpty && $0.drills.allSatisfy(open.drills.contains)
            }
            found.problems += judgement.obstacles.filter { !waiting.flatMap(\.reasons).contains($0) }.map(
                \.description)
            found.gaps += judgement.notChecked
            found.gaps += waiting.map {
                "\($0.file):\($0.line): this section gets no drill as it is; `\(command)` says why"
            }
            found.gaps += drilled.filter { $0.isPartial && !waiting.contains($0) }.map {
                "\($0.file):\($0.line): this section is drillable only in part; `\(command)` says why"
            }
        }
        found.problems = errors + found.problems
        return found
    }
}
