import ArgumentParser
import Evidence
import Foundation
import Report

/// Writes one or more runs as an HTML page.
struct ReportCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "report",
        abstract: "Write the latest run as one HTML file.",
        discussion: """
            The file is self-contained: it opens from disk, needs no network and runs no script. It begins \
            with the table of cases. Then it shows the failures with links to their steps, the stand-ins for \
            prod, each case's timeline and transcript, and the trend over all runs in the evidence folder. \
            Unreadable evidence is marked as unreadable.

            Prints the file's path. Exits 0 when the file is written, whatever the verdicts, 2 when it is not.

            Examples:
              $ drillctl report
              $ drillctl report --run 20261123T070407Z-7a60 --out ../monday.html
            """)

    @Option(
        name: .customLong("run"),
        help: ArgumentHelp("The run to report. By default the latest. May be repeated.", valueName: "name"))
    var names: [String] = []
    @Option(
        help: ArgumentHelp(
            "The output file. By default report.html in the run's folder.", valueName: "file"))
    var out: String?

    func run() throws {
        let store = Verdicts.store
        let html = try RunReport(runs: names, in: store).html()
        let file = try out ?? store.runFolder(names.last).appending(path: "report.html").path
        do {
            try Output.write(html, to: file)
        } catch {
            throw DrillError(
                "cannot write \(file)", lastSeen: error.localizedDescription,
                next: "name another file with --out")
        }
        print(file)
    }
}
