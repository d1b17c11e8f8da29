import Basics
import Foundation

/// What the repository's commits show in clear; anything else in the working tree may be a secret of production.
extension WorkingTree {
    /// Those of some files whose text the last commit does not have, each with the text that it has instead.
    ///
    /// That is nil for a new file, and for one that Ansible Vault encrypts. The texts themselves are compared, since git
    /// does not report a file that it was told to skip.
    package func uncommitted(among files: [String]) -> [String: String?] {
        let files = files.filter { !isLink($0) && !isEncrypted($0) && !filtered.contains($0) }
        let input = files.map { "\(folder)/\($0)\n" }.joined()
        let ids = ((try? Self.git(["hash-object", "--stdin-paths"], input: input, in: folder)) ?? "")
            .split(separator: "\n")
        let listing = (try? Self.git(["ls-tree", "-r", "-z", "HEAD"], in: folder)) ?? ""
        // An entry is `MODE blob ID<tab>PATH`.
        let committed = Set(listing.split(separator: "\0").map { $0.dropFirst("100644 blob ".count) })
        var texts: [String: String?] = [:]
        for (index, path) in files.enumerated()
        where index >= ids.count || !committed.contains("\(ids[index])\t\(path)") {
            // Git is asked in the file's own folder, which may belong to a submodule.
            let text = try? Self.git(["show", "HEAD:./\(path.fileName)"], in: "\(folder)/\(path.parent)")
            guard text != (try? String(contentsOfFile: "\(folder)/\(path)", encoding: .utf8)) else {
                continue
            }
            texts.updateValue(text?.hasPrefix("$ANSIBLE_VAULT;") == true ? nil : text, forKey: path)
        }
        return texts
    }

    /// Whether a file has this text now, although the last commit does not show it.
    package func hasUncommitted(text: String) -> Bool {
        func isFound(_ options: String..., in commit: [String] = []) -> Bool {
            Git(in: folder).answer(
                ["grep", "-I", "-l", "--fixed-strings"] + options + ["-e", text] + commit) != nil
        }
        return isFound("--untracked") && !isFound(in: ["HEAD"])
    }

    /// Each line that a commit has ever had in some files or folders; nil in a shallow clone, which cannot tell.
    package func history(of places: [String]) -> String? {
        guard Git(in: folder).answer(["rev-parse", "--is-shallow-repository"]) == "false" else { return nil }
        let log = ["log", "--patch", "--format=", "--no-textconv", "--no-color", "--"]
        return (try? Self.git(log + places, in: folder)) ?? ""
    }

    /// The values in the files that git filters, by names such as `prod.env 3`; one that a commit shows is no secret.
    package var filteredValues: [String: String] {
        var values: [String: String] = [:]
        // A larger file is data, and the search for all its words would be slow.
        for (path, text) in unlockedTexts(among: paths) where text.utf8.count < 100_000 {
            let name = path.replacing(/[^A-Za-z0-9._-]/, with: "-")
            for (index, value) in Self.values(in: text).enumerated() {
                values["\(name) \(index + 1)"] = value
            }
        }
        guard !values.isEmpty else { return [:] }
        let search = [
            "grep", "--no-color", "-I", "-h", "--only-matching", "--fixed-strings", "-f", "-", "HEAD",
        ]
        let found = try? Self.git(search, input: values.values.joined(separator: "\n"), in: folder)
        let shown = Set((found ?? "").split(separator: "\n"))
        return values.filter { !shown.contains($0.value[...]) }
    }

    /// What follows a name or is alone on its line, and each word with letters and digits, in a file of any format.
    private static func values(in text: String) -> [String] {
        let named = /(?:export |- )?["']?[\w.\/-]+["']?(?:\s*[=:]\s*|\s+(?=\S+$))(.*)/
        let padding = CharacterSet.whitespaces.union(["\"", "'", ","])
        return text.split(whereSeparator: \.isNewline).flatMap { line in
            let line = line.trimmingCharacters(in: .whitespaces)
            let value = line.wholeMatch(of: named).map { String($0.1) } ?? (line.contains(" ") ? "" : line)
            let words = line.split { $0.isWhitespace || "\"'`=:,;@<>()[]{}".contains($0) }
                .filter { $0.contains(where: \.isLetter) && $0.contains(where: \.isNumber) }
            return [value.trimmingCharacters(in: padding)] + words.map(String.init)
        }.filter { $0.count >= 8 }.distinct
    }
}
