import ArgumentParser
import DrillEngine
import DrillLab
import DrillManifest
import Evidence
import Foundation
import HostDoctor
import Machines

/// Reports what this host lacks.
struct Doctor: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Check this host, and print the command that fixes what is missing.",
        discussion: """
            Checks that the required programs are installed, tests that a namespace can be created, and \
            measures memory, cores and disk. It also boots one small container \
            machine, or tries the first steps of that if no image is built yet. It changes nothing.

            With --report it also writes doctor-report.txt, which shows how far set-up, the last build and \
            the last run got. It contains no secrets. Give it to whoever debugs a failure on this host.

            Exits 0 when a lab can be brought up here, 1 when not.

            Example:
              $ drillctl doctor
            """)

    @Flag(help: "Print one JSON object.") var json = false
    @Flag(help: "Also write doctor-report.txt into this folder.") var report = false
    @OptionGroup var choice: ProfileChoice

    func run() async throws {
        // Outside a checkout there is no profile to ask, so only what every lab needs is checked.
        let environment = (try? Checkout()) == nil && choice.profile == nil ? nil : try choice.environment()
        let cache = try Cache.standard()
        let runs = try RunFolders.open()
        let found = try await Interrupt.guarding("the namespace that was tried") {
            guard let environment else { return await HostReport.checkForAnyLab(cache: cache, runs: runs) }
            return await HostReport.check(
                for: environment.profile, on: environment.provider, needsKVM: environment.needsKVM,
                cache: environment.cache,
                runs: environment.runs)
        }
        print(json ? try Self.json(found) : Self.text(found))
        if report {
            let lab =
                environment.map { "profile \($0.profile.name) on \($0.provider.name)" } ?? "no project here"
            try Output.write(
                DoctorReport(checks: Self.text(found), lab: lab, cache: cache).text(), to: "doctor-report.txt"
            )
            tell("wrote doctor-report.txt; it names this host's paths, so read it before you share it")
        }
        if !found.isGood { throw ExitStatus.no }
    }

    private static func text(_ report: HostReport) -> String {
        let marks: [HostCheck.State: String] = [.good: "ok", .missing: "MISSING", .note: "note"]
        let rows = report.checks.map { [marks[$0.state] ?? "", $0.name, $0.seen] }
        let table = Table.columns([["", "CHECK", "SEEN"]] + rows)
        guard !report.isGood else { return table + "\n\nthis host can run the lab: drillctl up" }
        let count = report.checks.count { $0.state == .missing }
        return table + "\n\n\(count) missing; fix with: \(remedies(of: report).joined(separator: "; then "))"
    }

    private static func remedies(of report: HostReport) -> [String] { report.remedies(in: try? Checkout()) }

    private struct Answer: Encodable {
        let good: Bool
        let remedies: [String]
        let checks: [HostCheck]
    }

    private static func json(_ report: HostReport) throws -> String {
        let answer = Answer(good: report.isGood, remedies: remedies(of: report), checks: report.checks)
        return try EvidenceJSON.text(answer)
    }
}
