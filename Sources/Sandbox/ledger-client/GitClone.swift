import Foundation

/// Runs git in a temporary folder that holds a clone and a configuration of its own.
final class GitClone {
    let clone: String
    /// How the last command ended; nil if it could not be run, or no time was left for it.
    private(set) var last: ChildProcess.Ending?
    private let folder: String
    private let url: String
    private let environment: [String: String]

    init(url: String, login: (user: String, password: String), authority: String) throws {
        self.url = url
        folder = FileManager.default.temporaryDirectory.path + "/ledger-git-" + UUID().uuidString
        clone = folder + "/clone"
        try FileManager.default.createDirectory(
            atPath: folder, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
        // Sending the header unasked saves a 401 and a second request each time; only the owner can read this file. If
        // the server closes an idle connection just as a push begins on it, HTTP/2 fails with a framing error, while
        // with HTTP/1.1 git tries again.
        let basic = Data("\(login.user):\(login.password)".utf8).base64EncodedString()
        let text = """
            [user]
            \tname = ledger
            \temail = ledger@lab.test
            [http]
            \tversion = HTTP/1.1
            \textraHeader = Authorization: Basic \(basic)
            \tsslCAInfo = \(authority)
            \tlowSpeedLimit = 1
            \tlowSpeedTime = 20
            [gc]
            \tauto = 0
            [maintenance]
            \tauto = false
            [advice]
            \tdetachedHead = false

            """
        let configuration = folder + "/config"
        guard
            FileManager.default.createFile(
                atPath: configuration, contents: Data(text.utf8), attributes: [.posixPermissions: 0o600])
        else { throw StoreError("\(configuration) cannot be written") }
        environment = [
            "PATH": "/usr/bin:/bin", "HOME": folder, "LC_ALL": "C", "GIT_CONFIG_NOSYSTEM": "1",
            "GIT_CONFIG_GLOBAL": configuration, "GIT_TERMINAL_PROMPT": "0", "GIT_ASKPASS": "/bin/false",
            "GIT_SSL_CAINFO": authority,
        ]
    }

    deinit { try? FileManager.default.removeItem(atPath: folder) }

    /// Runs git in the clone; false if it failed, could not be run or did not end in time.
    func git(_ arguments: [String], by deadline: Deadline) -> Bool { run(arguments, in: clone, by: deadline) }

    /// Clones the branch `main`, with its history only if that is asked for.
    func cloneAgain(withPast: Bool = false, by deadline: Deadline) -> Bool {
        let depth = withPast ? [] : ["--depth", "1"]
        return run(
            ["clone", "--quiet", "--branch", "main"] + depth + [url, clone], in: folder, by: deadline)
    }

    func discardClone() { try? FileManager.default.removeItem(atPath: clone) }

    /// Why the last command failed.
    var complaint: String { last?.words ?? "git could not be run in the time that was left" }

    private func run(_ arguments: [String], in place: String, by deadline: Deadline) -> Bool {
        last = ChildProcess(environment: environment).run(
            ["/usr/bin/git", "-C", place] + arguments, by: deadline)
        return last?.exit == 0
    }
}
