import Foundation

/// Reads the files of one case and collects everything that is wrong with them.
struct CaseReader {
    let statement: Statement
    let files: CaseFiles
    private(set) var complaints: [String] = []
    /// The file that a complaint is about, for those that are about a missing or changed file.
    private(set) var damagedFiles: [String: String] = [:]

    init(_ statement: Statement, root: URL) {
        self.statement = statement
        files = CaseFiles(root: root, path: statement.predicate.recoveryDrill.folder)
    }

    /// Reads the run's record and, if the case has ended, its verdict.
    mutating func read(hasEnded: Bool) -> (run: RunRecord?, verdict: Verdict?) {
        let entry = statement.predicate.recoveryDrill
        let named = entry.files.map(\.name)
        let own = Set(CaseFiles.names.map { "\(files.path)/\($0)" })
        guard files.isPlain, statement.predicate.configuration.map(\.name) == [files.runPath],
            own.isSuperset(of: named), Set(named).count == named.count
        else {
            complaints.append("its entry names files that do not belong to a case")
            return (nil, nil)
        }
        let run = content(statement.predicate.configuration[0]).flatMap {
            decoded(RunRecord.self, $0, CaseFiles.run)
        }
        guard hasEnded else { return (run, nil) }
        var contents: [String: Data] = [:]
        for file in entry.files {
            contents[String(file.name.dropFirst(files.path.count + 1))] = content(file)
        }
        guard complaints.isEmpty else { return (run, nil) }
        guard let data = contents[CaseFiles.verdict], let journal = contents[CaseFiles.journal] else {
            complaints.append("its entry names no verdict or no journal")
            return (run, nil)
        }
        guard let run, let verdict = decoded(Verdict.self, data, CaseFiles.verdict) else { return (run, nil) }
        let restated = Statement(
            verdict, of: run, link: entry.link, folder: entry.folder,
            runFile: statement.predicate.configuration[0], files: entry.files)
        if restated != statement {
            complaints.append("the chain entry does not match verdict.json and run.json")
        }
        complaints +=
            CaseJudgement(
                verdict, journal: journal, ledger: contents[CaseFiles.ledger], path: files.path
            ).complaints
        return (run, verdict)
    }

    /// The content of a file, if it has the digest that the entry states.
    private mutating func content(_ file: Statement.Resource) -> Data? {
        var complaint = "\(file.name) has changed since its chain entry was written"
        do {
            let data = try files.data(file.name)
            if file.digest == ["sha256": data.sha256] { return data }
        } catch {
            complaint = "\(error)"
        }
        complaints.append(complaint)
        damagedFiles[complaint] = file.name
        return nil
    }

    private mutating func decoded<Value: Decodable>(_ type: Value.Type, _ data: Data, _ name: String)
        -> Value?
    {
        do {
            return try EvidenceJSON.decoder.decode(type, from: data)
        } catch {
            complaints.append("\(name) cannot be read: \(DecodingProblem.text(error))")
            return nil
        }
    }
}
