package import Foundation

/// The folder in which runs leave their evidence: one folder for each run, and `latest`, a link to the newest.
package struct EvidenceStore: Sendable {
    /// The folder; it need not exist yet.
    package let root: URL

    /// Uses this folder.
    package init(root: URL) {
        self.root = root.absoluteURL
    }

    /// The folder that `DRILL_EVIDENCE` names, or else `evidence` in the checkout.
    ///
    /// Without a checkout it is `evidence` in the working directory.
    package static func standard(
        in checkout: String? = nil, environment: [String: String] = ProcessInfo.processInfo.environment
    ) -> EvidenceStore {
        let named = environment["DRILL_EVIDENCE"] ?? ""
        let own = checkout.map { "\($0)/evidence" } ?? "evidence"
        return EvidenceStore(root: URL(filePath: named.isEmpty ? own : named))
    }

    /// The store for mutation runs, with a chain of its own, apart from the verdicts that the gate and the map count.
    package var mutations: EvidenceStore { EvidenceStore(root: root.appending(path: "mutations")) }

    /// The link to the run that was opened last.
    private var link: URL { root.appending(path: "latest") }

    /// Opens a new run: makes its folder, writes `run.json`, and points `latest` at it.
    ///
    /// The folder's name is the time in UTC and four random digits. Creating the folder claims the name, so runs that
    /// open at the same moment in several processes get different folders. The run's cases are signed by the key that
    /// `DRILL_KEY` names.
    ///
    /// - Throws: ``EvidenceError`` if the disk is full, permissions are missing, or the key cannot be used.
    package func openRun(_ record: RunRecord) throws -> EvidenceRun {
        try openRun(record, signedBy: SigningKey.named())
    }

    /// Opens a new run whose cases are signed by a key; nil leaves them unsigned.
    package func openRun(_ record: RunRecord, signedBy key: SigningKey?) throws -> EvidenceRun {
        try Files.makeFolders(root)
        let moment = record.started.compact
        let mutationsHead = try? ChainHead(of: mutations.root, signedBy: key)
        for _ in 0..<100 {
            var record = record
            record.mutationsHead = mutationsHead
            let digits = String(UInt32.random(in: 0x10000...0x1ffff), radix: 16).dropFirst()
            record.id = "\(moment)Z-\(digits)"
            let folder = root.appending(path: record.id)
            guard try Files.makeFolder(folder) else { continue }
            let run = try EvidenceRun(folder: folder, record: record, key: key)
            try Files.replaceLink(link, to: record.id)
            return run
        }
        throw EvidenceError(.system, "cannot find a free name for a run in \(root.path) after 100 tries")
    }

    /// The folder of a run: the one with this name, or without a name the latest.
    package func runFolder(_ id: String? = nil) throws -> URL {
        guard let id else {
            // Evidence that was copied may have lost the link, or the run that it led to.
            let named = try? FileManager.default.destinationOfSymbolicLink(atPath: link.path)
            let runs = try runs()
            guard let name = runs.last(where: { $0 == named }) ?? runs.last else {
                throw EvidenceError(
                    .noRun, "there is no run in \(root.path) yet: run 'drillctl run', or set DRILL_EVIDENCE")
            }
            return try runFolder(name)
        }
        let folder = root.appending(path: id)
        guard SafeName.of(id) == id, EvidenceShelf(rawValue: id) == nil,
            id != mutations.root.lastPathComponent, Files.isFolder(folder)
        else {
            throw EvidenceError(
                .noRun, "there is no run '\(id)' in \(root.path): list that folder to see the runs")
        }
        return folder
    }

    /// The names of all runs, oldest first; empty if the folder does not exist yet.
    ///
    /// A run is a folder that holds `run.json`; other folders, such as `controls`, lie beside them. A folder is skipped
    /// if ``SafeName`` would change its name, or if it is called `latest`: then it is a copy.
    ///
    /// - Throws: ``EvidenceError`` if there is a file in place of the folder.
    package func runs() throws -> [String] {
        guard Files.isFolder(root) else {
            guard !FileManager.default.fileExists(atPath: root.path) else {
                throw EvidenceError.system("read", root.path, errno: ENOTDIR)
            }
            return []
        }
        return try Files.folders(in: root).map(\.lastPathComponent).filter { name in
            name != link.lastPathComponent && SafeName.of(name) == name
                && FileManager.default.fileExists(
                    atPath: root.appending(path: "\(name)/\(CaseFiles.run)").path)
        }
    }

    /// All verdicts of a run: the one with this name, or without a name the latest.
    package func verdicts(run id: String? = nil) throws -> VerdictList {
        try VerdictList(run: try runFolder(id))
    }
}
