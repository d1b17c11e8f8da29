import Foundation

/// A store that is reached through two commands of the profile.
///
/// A command that fails may have stored the record before it did, so no write of this client counts as refused.
final class ScriptClient: StoreClient {
    let namePrefix = ""
    private let writeScript: String
    private let readScript: String
    private let folder: String
    private let process = ChildProcess(environment: ProcessInfo.processInfo.environment)

    init(write: String, readAll: String, folder: String) {
        writeScript = write
        readScript = readAll
        self.folder = folder
    }

    func write(_ number: Int, _ content: String, timeout: Int) -> Answer {
        let ending = run(
            #"bash -euo pipefail -c "$1" write "$2" <<<"$3""#, [writeScript, "\(number)", content],
            by: Deadline(milliseconds: timeout))
        guard let ending else { return .refused("`write` could not be started") }
        return ending.exit == 0 ? .acknowledged : .unknown(ending.words)
    }

    func readAll(by deadline: Deadline) throws -> [Found] {
        // Standard error is shown only after a failure, so that a warning is not taken for a record.
        let script =
            #"{ said=$(bash -euo pipefail -c "$1" readAll 2>&1 >&3); } 3>&1 || { echo "$said"; exit 1; }"#
        let ending = run(script, [readScript], by: deadline)
        guard let ending, ending.exit == 0 else {
            throw StoreError("`readAll`: \(ending?.words ?? "it could not be started")")
        }
        return ending.output.split(separator: "\n").map { line in
            let name = line.prefix { $0 != "\t" }
            return Found(name: String(name), content: String(line.dropFirst(name.count + 1)))
        }
    }

    private func run(_ script: String, _ arguments: [String], by deadline: Deadline) -> ChildProcess.Ending? {
        process.run(["/bin/bash", "-c", #"cd "$0" || exit; "# + script, folder] + arguments, by: deadline)
    }
}
