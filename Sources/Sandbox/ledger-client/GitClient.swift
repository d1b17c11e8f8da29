import Foundation

/// A Git server over HTTPS: one commit with one file for each write, pushed by the git program.
final class GitClient: StoreClient {
    let namePrefix = ""
    private let url: String
    private let desk: GitClone
    private var hasClone = false
    /// Whether the clone exists and is at the remote's last known commit.
    private var isReady = false

    init(url: String, login: (user: String, password: String), authority: String) throws {
        self.url = url
        desk = try GitClone(url: url, login: login, authority: authority)
    }

    /// Pushes one commit; at the start and after a failure, it first brings the clone up to date with the remote.
    ///
    /// That step has a time limit of its own: `timeout`, or three times as much when there is no clone yet. An
    /// interrupted clone starts again from nothing, so with less time a slow server would never be pushed to.
    func write(_ number: Int, _ content: String, timeout: Int) -> Answer {
        guard isReady || prepare(by: Deadline(milliseconds: hasClone ? timeout : 3 * timeout)) else {
            return .refused("no clone: \(desk.complaint)")
        }
        let deadline = Deadline(milliseconds: timeout)
        // If anything fails from here on, the clone may have commits that the remote lacks.
        isReady = false
        do {
            try FileManager.default.createDirectory(
                atPath: desk.clone + "/ledger", withIntermediateDirectories: true)
            try Data(content.utf8).write(to: URL(filePath: "\(desk.clone)/ledger/\(number)"))
        } catch { return .refused("the clone cannot be written: \(error)") }
        guard desk.git(["add", "ledger/\(number)"], by: deadline),
            desk.git(["commit", "--quiet", "--message", "write \(number)"], by: deadline)
        else { return .refused("nothing was pushed: \(desk.complaint)") }
        // Push only if the remote is still where this clone last saw it. Otherwise a remote that was restored to an
        // older state would get the commits that it lost back from this clone.
        let lease = "--force-with-lease=refs/heads/main:HEAD^"
        if desk.git(["push", "--quiet", lease, "origin", "HEAD:refs/heads/main"], by: deadline) {
            isReady = true
            return .acknowledged
        }
        return Self.isFinal(desk.last) ? .refused(desk.complaint) : .unknown(desk.complaint)
    }

    /// Whether a failed push certainly changed nothing.
    ///
    /// With `[rejected]`, git decided not to push after it saw the remote's branches. With `unable to access` or
    /// `Authentication failed`, it could not even list them, which it does before it sends anything (remote-curl.c,
    /// discover_refs).
    ///
    /// Any other failure is uncertain, even `[remote rejected]`. libcurl repeats a request when a reused connection
    /// dies without an answer, and the server may reject the second one because the first one succeeded.
    static func isFinal(_ ending: ChildProcess.Ending?) -> Bool {
        guard let ending, ending.exit != nil, !ending.output.contains("RPC failed"),
            !ending.output.contains("hung up")
        else { return false }
        let words = ["! [rejected]", "fatal: unable to access", "Authentication failed for"]
        return words.contains(where: ending.output.contains)
    }

    /// Brings the clone up to date with the remote, or makes a new one if there is none.
    private func prepare(by deadline: Deadline) -> Bool {
        if hasClone {
            isReady =
                desk.git(["fetch", "--quiet", "origin", "main"], by: deadline)
                && desk.git(["reset", "--quiet", "--hard", "FETCH_HEAD"], by: deadline)
                && desk.git(["clean", "--quiet", "-d", "--force"], by: deadline)
            if isReady { return true }
            // A git that was killed midway leaves locks, and perhaps worse, so the next write starts with a new clone.
            if desk.last?.exit == nil || desk.last?.output.contains(".lock") == true { hasClone = false }
            return false
        }
        desk.discardClone()
        isReady = desk.cloneAgain(by: deadline)
        hasClone = isReady
        return isReady
    }

    /// Reads the files from a fresh clone, not from the clone that the writer uses.
    ///
    /// A file counts only if the history has the commit that added it: a single commit with all the files would not
    /// mean that the repository came back.
    func readAll(by deadline: Deadline) throws -> [Found] {
        desk.discardClone()
        guard desk.cloneAgain(withPast: true, by: deadline), desk.git(["log", "--format=%s"], by: deadline)
        else { throw StoreError("no clone of \(url): \(desk.complaint)") }
        let commits = Set((desk.last?.output ?? "").split(separator: "\n"))
        let folder = desk.clone + "/ledger"
        guard FileManager.default.fileExists(atPath: folder) else { return [] }
        return try FileManager.default.contentsOfDirectory(atPath: folder).sorted().compactMap { name in
            guard commits.contains("write \(name)") else { return nil }
            let data = try Data(contentsOf: URL(filePath: "\(folder)/\(name)"))
            return Found(name: name, content: String(decoding: data, as: UTF8.self))
        }
    }
}
