import Foundation
import Synchronization

/// Checks the files of cases against their entries in the chain.
struct CaseChecker: Sendable {
    let root: URL
    let keys: Set<PublicKey>

    init(root: URL, trusting keys: Set<PublicKey>) {
        self.root = root
        self.keys = keys
    }

    /// Checks one case; the result lists everything that is wrong with its evidence.
    ///
    /// It is a failure only if an entry cannot be read.
    func check(_ pair: CasePairing.Pair) -> Result<TrailCase, TrailProblem> {
        guard let end = pair.ended?.sha256 else { return judge(pair) }
        if let known = Self.sound.withLock({ $0[end] }), hasSameFiles(as: known) {
            return .success(
                TrailCase(
                    statement: known.statement, verdict: known.verdict, run: known.run, signer: pair.signer,
                    isTrusted: pair.signer.map(keys.contains) ?? false, problems: []))
        }
        let result = judge(pair)
        if case .success(let one) = result, one.problems.isEmpty { Self.sound.withLock { $0[end] = one } }
        return result
    }

    /// The cases in which this process has found nothing wrong, by the hash of their last entry.
    ///
    /// `gate --run` checks the same cases several times. The entry names all that a case is judged by, so it is enough to
    /// hash its files again.
    private static let sound = Mutex<[String: TrailCase]>([:])

    private func hasSameFiles(as known: TrailCase) -> Bool {
        let files = CaseFiles(root: root, path: known.entry.folder)
        return (known.statement.predicate.configuration + known.entry.files).allSatisfy { file in
            file.digest["sha256"] == (try? files.sha256(of: file.name))
        }
    }

    private func judge(_ pair: CasePairing.Pair) -> Result<TrailCase, TrailProblem> {
        let began: Statement
        let ended: Statement?
        do throws(TrailProblem) {
            began = try statement(pair.began, line: pair.line)
            ended = if let last = pair.ended { try statement(last, line: pair.lastLine) } else { nil }
        } catch {
            return .failure(error)
        }
        let statement = ended ?? began
        let entry = statement.predicate.recoveryDrill
        var reader = CaseReader(statement, root: root)
        let found = reader.read(hasEnded: ended != nil)
        var problems = reader.complaints.map {
            TrailProblem(folder: entry.folder, file: reader.damagedFiles[$0], $0)
        }
        if let ended, !began.isOfSameCase(as: ended) {
            problems.insert(
                TrailProblem(
                    line: pair.lastLine, folder: entry.folder,
                    "its end entry names a different case than its start entry"),
                at: 0)
        }
        let verdict: Verdict
        if !problems.isEmpty {
            verdict = Verdict(unproven: entry, because: "its evidence does not verify: \(problems[0].words)")
        } else {
            verdict =
                found.verdict?.withoutBackupOutput(in: root.appending(path: entry.folder))
                ?? Verdict(unproven: entry, because: Verdict.noVerdictYet)
        }
        return .success(
            TrailCase(
                statement: statement, verdict: verdict, run: problems.isEmpty ? found.run : nil,
                signer: pair.signer, isTrusted: pair.signer.map(keys.contains) ?? false, problems: problems))
    }

    private func statement(_ entry: ChainEntry, line: Int?) throws(TrailProblem) -> Statement {
        do {
            return try entry.statement()
        } catch {
            throw TrailProblem(
                line: line, "this entry has no statement of a drill: \(DecodingProblem.text(error))")
        }
    }

    /// One note about the case folders that no entry of the chain names; empty if there are none.
    func strays(besides known: Set<String>) -> [String] {
        let strays = Files.caseFolders(below: root.path).filter { path in
            !known.contains(path)
                && FileManager.default.fileExists(atPath: "\(root.path)/\(path)/\(CaseFiles.verdict)")
        }
        guard let path = strays.first else { return [] }
        let others = strays.count > 1 ? " and \(strays.count - 1) more are" : " is"
        return ["\(path)\(others) in no entry of the chain, so its contents cannot be verified"]
    }
}

extension Statement {
    /// Whether two statements are about the same case of the same run.
    fileprivate func isOfSameCase(as other: Statement) -> Bool {
        let one = predicate.recoveryDrill
        let two = other.predicate.recoveryDrill
        return one.folder == two.folder && one.drill == two.drill && one.case == two.case
            && one.started == two.started && subject == other.subject
            && predicate.configuration == other.predicate.configuration
    }
}
