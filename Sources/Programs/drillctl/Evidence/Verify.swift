import ArgumentParser
import Evidence
import Foundation

/// Checks a whole evidence folder, offline.
struct Verify: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Verify the whole evidence chain, offline.",
        discussion: """
            Checks the order, hashes and signatures of the chain, and the digests of the evidence files. It \
            also checks that each verdict matches its journals. A case that began and never ended is \
            unproven. docs/reference/evidence.md says what that proves.

            To detect any later change, give --head an earlier output of `drillctl head` that nobody could \
            modify. Without --head, it lists the kinds of tampering that it cannot detect. With --key, every \
            entry and the head must be signed by one of those keys.

            Exits 0 when nothing is wrong, 1 when something is, 2 when there is nothing that can be checked.

            Example:
              $ drillctl verify --head ~/safe/head.json --key ~/.config/recovery-drills/key.pub
            """)

    @Argument(help: "The evidence folder. By default the same as for `drillctl verdicts`.") var path: String?
    @Option(help: ArgumentHelp("A file with the saved output of `drillctl head`.", valueName: "file"))
    var head: String?
    @Option(
        parsing: .upToNextOption,
        help: ArgumentHelp("Keys that are trusted: .pub files, or 64 hexadecimal digits.", valueName: "pub"))
    var key: [String] = []
    @Flag(help: "Print one JSON object.") var json = false

    func run() throws {
        let keys = Set(try key.map { try PublicKey($0) })
        let kept = try head.map { try ChainHead(contentsOf: URL(filePath: $0)) }
        let root = path.map { URL(filePath: $0) } ?? Verdicts.store.root
        var told = ContinuousClock.now
        let trail = try EvidenceTrail(verifying: root, against: kept, trusting: keys) { done, all in
            guard told.duration(to: .now) > .seconds(2) else { return }
            told = .now
            tell("\(done) of \(all) cases are checked")
        }
        let report = TrailReport(trail)
        print(json ? try report.json() : report.text, terminator: json ? "\n" : "")
        if let problem = EvidenceStore(root: root).backupOutputProblem { tell("warning: \(problem)") }
        if !report.isVerified { throw ExitStatus.no }
    }
}
