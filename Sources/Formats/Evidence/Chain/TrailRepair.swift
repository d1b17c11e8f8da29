import Foundation

/// Says how to go on with an evidence folder that is damaged.
struct TrailRepair {
    let root: URL

    /// The steps to choose from; `files` are the damaged files of cases, and are empty if only the chain is damaged.
    func steps(restoring files: [String], isChainDamaged: Bool) -> [String] {
        guard !isChainDamaged, !files.isEmpty else {
            return ["restore \(chain) from a backup, if you have one", "or \(newChain)"]
        }
        // On the branch, the controls are in the same subfolder as here.
        let tree = root.lastPathComponent == "mutations" ? "drill-evidence:mutations" : "drill-evidence"
        let names = files.distinct.prefix(20).map(Self.quoted).joined(separator: " ")
        let restore =
            "restore the damaged files from a backup, or if `drillctl gate --run` has committed them: "
            + "git archive \(tree) \(names) | tar --extract --directory \(Self.quoted(root.path))"
        return [restore, "or \(newChain)"]
    }

    /// Moving the whole folder away would also remove the controls, and a `.gitignore` that git tracks.
    var newChain: String {
        let names = (1...).lazy.map { "\(root.path)/damaged-chain-\($0).jsonl" }
        let free = names.first { !FileManager.default.fileExists(atPath: $0) } ?? ""
        return "begin a new chain; all runs stay, those on the branch drill-evidence still count, and "
            + "`drillctl gate --run` repeats what else it needs: mv \(Self.quoted(chain)) \(Self.quoted(free))"
    }

    private var chain: String { "\(root.path)/\(ChainLog.name)" }

    private static func quoted(_ word: String) -> String {
        let isPlain = word.allSatisfy { $0.isLetter || $0.isNumber || "/._-".contains($0) }
        return isPlain ? word : "'\(word.replacing("'", with: #"'\''"#))'"
    }
}
