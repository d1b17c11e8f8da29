import ArgumentParser
import DrillRunner
import Evidence
import Foundation
import Machines
import Provisioning

/// Searches evidence for secrets.
struct Secrets: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Search the evidence for leaked secrets.",
        discussion: """
            Reads every file of the latest run, or the paths that you name. It searches for each secret of \
            every checkpoint in the cache, in plain, base64, hexadecimal, percent-encoded and escaped form. \
            It also searches for well-known forms: private keys, age keys, Vault's tokens and shares, tokens of \
            k3s, GitHub and others, Authorization headers, passwords in URLs. Then checks that only you can read the \
            secret stores of checkpoints and sandboxes. No secret is ever printed.

            Exits 0 when nothing is found, 1 when something is, 2 when there is nothing to read or no \
            checkpoint whose secrets are known.

            Examples:
              $ drillctl secrets
              $ drillctl secrets evidence ../trace.txt
            """)

    @Argument(help: "The files and folders to search. By default the latest run.") var paths: [String] = []

    func run() throws {
        let checkpoints = try SecretSearch.checkpoints(in: .standard())
        // The scan follows no links, so one that is named here, such as evidence/latest, is resolved first.
        let search = try SecretSearch(
            in: paths.isEmpty
                ? [Verdicts.store.runFolder()] : paths.map { URL(filePath: $0).resolvingSymlinksInPath() },
            for: checkpoints
        ) { try SecretStore(folder: $0).secrets() }
        answer(search.text)
        if !search.findings.isEmpty { throw ExitStatus.no }
    }
}
