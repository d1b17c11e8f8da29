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
            reports each TODO that `drillctl init` has left, any address of prod in the inventory, each task \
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
        async let ofMap = MapCommand.check(of: checkout).problems().map(\.description)
        for name in names {
            let found = try await Interrupt.guarding("the check of the plays") {
                try await Self.check(name, in: checkout)
            }
            problems += found.problems
            unread += found.unread
            gaps += found.gaps.map { "\(name): \($0)" }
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
    }

    private static func check(_ name: String, in checkout: Checkout) async throws -> (
        problems: [String], gaps: [String], unread: Int
    ) {
        var problems: [String] = []
        var gaps: [String] = []
        func attempt(_ check: () async throws -> Void) async throws {
            do { try await check() } catch {
                try Task.checkCancellation()
                problems.append("\(error)")
            }
        }
        var loaded: Profile?
        try await attempt { loaded = try checkout.profile(named: name, as: Settings(variables: [:])) }
        guard let profile = loaded else { return (problems, gaps, 0) }
        try await attempt { try profile.checkParityManifest() }
        var found = [String]()
        var unread = 0
        try await attempt {
            found += profile.manifest.unfinished.map(\.description)
            if !found.isEmpty {
                gaps.append("after `drillctl up`, `drillctl init` fills in probes, stores and drills")
            }
            let plays = try await PlayCheck(of: profile, cache: .standard())
            found += plays.problems
            gaps += plays.unread + plays.notes + profile.manifest.notesOnConfirms
            unread = plays.unread.count
        }
        try await attempt {
            let judgement = try await RunbookCheckInput(path: nil, profile: name, manifest: nil, map: nil)
                .judgement()
            found += judgement.obstacles.map(\.description)
            gaps += judgement.notChecked
            gaps += judgement.sections.filter { !$0.drills.isEmpty && $0.isPartial }.map {
                "\($0.file):\($0.line): this section is drillable only in part; `drillctl runbook check` says why"
            }
        }
        return (problems + found, gaps, unread)
    }
}
