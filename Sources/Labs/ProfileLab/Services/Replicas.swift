import Foundation
import Machines

/// The volume's files on each machine's own disk, read directly and not through GlusterFS.
///
/// Files whose names begin with a dot are still being written, and are left out.
struct Replicas {
    /// The digest of each file, for each machine.
    private let digests: [String: [String: String]]
    /// The files that have not changed for ten seconds on at least one machine; newer ones are not compared.
    let settled: Set<String>
    /// The copies that GlusterFS has marked as corrupted and no longer serves, each with its machine.
    ///
    /// The mark stays even after somebody has restored the right bytes.
    let refused: [String]
    /// Whether no machine has a replica at ``Volume/brick``.
    private let isNowhere: Bool

    /// Reads every replica, all at the same time.
    ///
    /// - Throws: ``DrillError`` if a machine cannot read its own.
    init(of sandbox: Sandbox) async throws {
        // One cut-off time for all machines: a busy one starts reading seconds after the others, and a file written in
        // between would seem to be missing on some of them.
        let settled = "@\(Int(Date().timeIntervalSince1970) - 10)"
        self.init(
            listings: try await sandbox.askEveryMachine {
                try await $0.mustRun(
                    ["sh", "-c", Self.script, "-", settled], deadline: .seconds(60),
                    failing: "its replica cannot be read")
            })
    }

    /// Parses what ``script`` printed on each machine.
    init(listings: [String: String]) {
        var digests: [String: [String: String]] = [:]
        var settled: Set<String> = []
        var refused: [String] = []
        for (machine, text) in listings {
            let parts = text.split(separator: "--\n", maxSplits: 2, omittingEmptySubsequences: false)
            digests[machine] = parts[0].split(separator: "\n").reduce(into: [:]) { files, line in
                let words = line.split(separator: " ", maxSplits: 1)
                guard words.count == 2 else { return }
                files[String(words[1].drop { $0 == " " })] = String(words[0])
            }
            let later = parts.dropFirst().map { $0.split(separator: "\n").map(String.init) }
            settled.formUnion(later.first ?? [])
            refused += (later.dropFirst().first ?? []).map { "\(machine) \($0)" }
        }
        isNowhere = listings.values.allSatisfy(\.isEmpty)
        self.digests = digests
        self.settled = settled
        self.refused = refused.sorted()
    }

    /// Prints nothing if the folder is gone.
    ///
    /// A machine that joined again may still have its old folder; the last one is in use.
    private static let script = """
        set -e
        brick=$(ls -d \(Volume.bricks) 2>/dev/null | tail -n 1)
        cd "$brick/uploads" 2>/dev/null || exit 0
        find . -type f ! -name '.*' -exec sha256sum {} +
        echo --
        find . -type f ! -name '.*' ! -newermt "$1"
        echo --
        command -v getfattr >/dev/null
        find . -type f -exec getfattr -n trusted.bit-rot.bad-file {} + 2>/dev/null | sed -n 's/^# file: //p'
        """

    /// The machines, in order.
    var machines: [String] { digests.keys.sorted() }

    /// The ``settled`` files that are not the same on all machines, sorted.
    var differing: [String] {
        settled.filter { name in Set(digests.values.map { $0[name] }).count > 1 }.sorted()
    }

    /// The digest of a file on a machine; nil if the file is not there.
    func digest(of name: String, on machine: String) -> String? { digests[machine]?[name] }

    /// The ``settled`` files that a machine lacks.
    func lacking(on machine: String) -> Set<String> { settled.filter { digests[machine]?[$0] == nil } }

    /// Whether a file has one content on all `damaged` machines and another one on all the rest.
    ///
    /// False if any machine lacks the file.
    func isOther(_ name: String, on damaged: [String]) -> Bool {
        let theirs = Set(damaged.map { digest(of: name, on: $0) })
        let others = Set(machines.filter { !damaged.contains($0) }.map { digest(of: name, on: $0) })
        return theirs.count == 1 && others.count == 1 && theirs.isDisjoint(with: others)
            && !theirs.union(others).contains(nil)
    }

    /// What is wrong with the replicas, in a line with the first three files; nil if nothing is.
    ///
    /// They differ, none was found at all, or GlusterFS has marked a copy as corrupted.
    var complaint: String? {
        guard !isNowhere else { return "no machine has a replica at \(Volume.brick)" }
        guard !differing.isEmpty else {
            return refused.isEmpty
                ? nil
                : "marked as corrupted, so clients cannot read them: \(refused.prefix(3).joined(separator: ", "))"
        }
        let lacks = machines.map { "\($0) lacks \(lacking(on: $0).count)" }.joined(separator: ", ")
        let names = differing.prefix(3).joined(separator: ", ")
        return "\(differing.count) of \(settled.count) files differ (\(names)); \(lacks)"
    }
}
