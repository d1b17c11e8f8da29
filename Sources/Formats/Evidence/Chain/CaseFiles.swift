import Foundation

/// The files whose digests the last entry of a case holds: the case's own, and the `run.json` of its run.
package struct CaseFiles {
    package static let journal = "journal.jsonl"
    package static let ledger = "ledger.jsonl"
    package static let verdict = "verdict.json"
    package static let record = "record.json"
    /// The names of all files in a case's folder that the chain covers.
    static let names = [journal, ledger, verdict]
    /// The name of the run's record, in the run's folder.
    package static let run = "run.json"

    static let largestInMegabytes = 256

    /// The evidence folder.
    let root: URL
    /// The case's folder below it: run, suite and case.
    let path: String

    init(root: URL, path: String) {
        self.root = root
        self.path = path
    }

    /// Takes the URL of a case's folder, which is three levels below the evidence folder.
    init(folder: URL, root: URL) {
        self.root = root
        path = folder.pathComponents.suffix(3).joined(separator: "/")
    }

    /// Whether the path has the form of a case's folder: three names, none of which leads elsewhere, as `..` does.
    var isPlain: Bool {
        let names = path.split(separator: "/", omittingEmptySubsequences: false)
        return names.count == 3 && names.allSatisfy { SafeName.of(String($0)) == $0 }
    }

    /// The path of `run.json` below the evidence folder.
    var runPath: String { "\(path.prefix { $0 != "/" })/\(Self.run)" }

    /// The run's `run.json` and its digest.
    func run() throws -> Statement.Resource {
        Statement.Resource(name: runPath, sha256: try sha256(of: runPath))
    }

    /// Those of the case's files that exist, with their digests.
    func present() throws -> [Statement.Resource] {
        try Self.names.map { "\(path)/\($0)" }
            .filter { FileManager.default.fileExists(atPath: root.appending(path: $0).path) }
            .map {
                // The last lines of a client that was killed may not be on disk yet.
                Files.sync(root.appending(path: $0))
                return Statement.Resource(name: $0, sha256: try sha256(of: $0))
            }
    }

    /// The content of a file below the evidence folder.
    func data(_ path: String) throws -> Data {
        try Files.data(of: "\(root.path)/\(path)", atMost: Self.largestInMegabytes)
    }

    func sha256(of path: String) throws -> String { try Files.sha256(of: "\(root.path)/\(path)") }
}
