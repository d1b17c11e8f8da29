import ArgumentParser
import DrillKit
import DrillRunner
import Evidence
import Foundation
import Machines

/// Searches evidence for secrets.
struct Secrets: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Look for secrets in evidence, where none may be.",
        discussion: """
            Reads every file of the latest run, or all that is named, and looks for each secret of every \
            checkpoint in the cache, as it is and in base64, hexadecimal, percent-encoded or escaped, and for \
            whatever looks like one: private keys, Vault tokens, shares, PGPASSWORD, Authorization headers, passwords in URLs. \
            Then checks that only you can read the secret stores of checkpoints and sandboxes. No secret is ever \
            printed.

            Exits 0 when nothing is found, 1 when something is, 2 when there is nothing to read or no \
            checkpoint whose secrets are known.

            Examples:
              $ drillctl secrets
              $ drillctl secrets evidence ../trace.txt
            """)

    @Argument(help: "Files and folders, if not the latest run.") var paths: [String] = []

    func run() throws {
        let checkpoints = try SecretSearch.checkpoints(in: .standard())
        // The scan follows no links, so one that is named here, such as evidence/latest, is resolved first.
        let search = try SecretSearch(
            in: paths.isEmpty
                ? [Verdicts.store.runFolder()] : paths.map { URL(filePath: $0).resolvingSymlinksInPath() },
            for: checkpoints)
        answer(search.text)
        if !search.findings.isEmpty { throw ExitStatus.no }
    }
}
