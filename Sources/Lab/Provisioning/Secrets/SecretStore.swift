import Boundary
import Foundation
import StrictYAML

/// The folder in which a profile's plays leave keys, tokens and state: `/safe` inside a sandbox.
package struct SecretStore: Sendable {
    /// The folder on this host.
    package let folder: String

    /// Shorter values count as names or settings and not as secrets, because redacting them would garble the evidence.
    private static let shortestInAFile = 8
    private static let shortestUnderAKey = 12
    /// A cache of the secrets in each file, by its path and text, since all cases of a run have the same files.
    private static let known = Memo<[(String, String)]>()

    /// The secret store in a folder.
    package init(folder: String) { self.folder = folder }

    /// Every secret in it, by name: a file's path with `-` for `/`, followed by the keys that lead to a value in it.
    ///
    /// - Throws: `BoundaryError` if a file is a link or cannot be read.
    package func secrets() throws -> [String: String] {
        var secrets: [String: String] = [:]
        for path in (try? FileManager.default.subpathsOfDirectory(atPath: folder)) ?? []
        where !HostFiles.isFolder("\(folder)/\(path)") && !path.hasPrefix(ProgramList.prefix)
            && path != InstalledFiles.fileName
        {
            // Skip files over 1 MiB in the operator's home, where plays may have left a whole program.
            let size =
                try FileManager.default.attributesOfItem(atPath: "\(folder)/\(path)")[.size] as? Int ?? 0
            if path.hasPrefix("home/"), size > 1 << 20 { continue }
            // Any process in the sandbox can write here, so read with `SharedPath`, which follows no links.
            let text = try SharedPath("\(folder)/\(path)").text()
            for (name, value) in Self.known("\(path)\0\(text)", { _ in Self.secrets(in: text, named: path) })
            {
                secrets[name.replacing(/[^A-Za-z0-9._-]/, with: "-")] = value
            }
        }
        return secrets
    }

    private static func secrets(in text: String, named name: String) -> [(String, String)] {
        let text = text.trimmingCharacters(in: .whitespacesAndNewlines)
        if let document = try? YAMLNode(parsing: text, file: name, isForeign: true),
            document.isMapping || document.isList
        {
            return values(in: document, named: name, under: nil)
        }
        if text.contains("PRIVATE KEY-----") { return [(name, text)] }
        let isPublic = [".pem", ".crt", ".pub", ".srl", "known_hosts"].contains(where: name.hasSuffix)
        guard !isPublic else { return [] }
        let lines = text.split(whereSeparator: \.isNewline)
        let whole = lines.count == 1 && text.count >= shortestInAFile ? [(name, text)] : []
        return whole
            + lines.enumerated().flatMap { index, line in
                settings(in: line).filter { isSecret($0.value, under: $0.key) }
                    .map { ("\(name).\(index + 1).\($0.key)", $0.value) }
            }
    }

    /// The keys and values in a line of a file such as `.env`, `.my.cnf`, `.netrc`, `.pgpass` or `.git-credentials`.
    private static func settings(in line: Substring) -> [(key: String, value: String)] {
        // A cheap check first: the store is read after every step, and the patterns below are too slow for every line.
        let hasMark = line.utf8.contains { $0 == UInt8(ascii: "=") || $0 == UInt8(ascii: "@") }
        guard hasMark || line.utf8.count(where: { $0 == UInt8(ascii: ":") }) > 3 || line.contains("password")
        else {
            return []
        }
        // In `.netrc`, URLs and `.pgpass`, a password is recognized by its position and has no key.
        let passwords = [
            line.firstMatch(of: /(?:^|\s)password\s+"?([^\s"=]+)/)?.1,
            line.firstMatch(of: /:\/\/[^\/\s:@]*:([^\/\s@]+)@/)?.1,
            line.wholeMatch(of: /[^:\s]+:(?:[0-9]+|\*):[^:]+:[^:]+:(.+)/)?.1.replacing(/\\(.)/) { $0.1 },
        ]
        let assigned = line.wholeMatch(
            of: /\s*(?:export\s+)?([A-Za-z0-9_.-]+)\s*=\s*(?:"(.*)"|'(.*)'|(\S+))\s*(?:#.*)?/
        )
        .map { (String($0.1), String($0.2 ?? $0.3 ?? $0.4 ?? "")) }
        return passwords.compactMap { $0.map { ("password", String($0)) } } + [assigned].compactMap(\.self)
    }

    /// The secrets at or below a node; the name `key` decides whether its values count as secrets.
    private static func values(in node: YAMLNode, named name: String, under key: String?) -> [(
        String, String
    )] {
        if let text = try? node.string() {
            return key.map { isSecret(text, under: $0) } == true || text.contains("PRIVATE KEY-----")
                ? [(name, text)] : []
        }
        if node.isList {
            return node.oneOrMany().enumerated().flatMap {
                values(in: $1, named: "\(name).\($0)", under: key)
            }
        }
        return ((try? node.entries()) ?? []).flatMap { entry in
            // In `passwords: {alice: …}`, the key `alice` only names the owner, so keep judging by `passwords`.
            let isOwner =
                key.map(namesASecret) == true && !namesASecret(entry.key) && !namesASetting(entry.key)
            return values(in: entry.value, named: "\(name).\(entry.key)", under: isOwner ? key : entry.key)
        }
    }

    static func isSecret(_ value: String, under key: String) -> Bool {
        guard namesASecret(key), !value.hasPrefix("/") else { return false }
        // A password may be short or have spaces, unless it is a lowercase word like `postgres`, which is also a name.
        if key.lowercased().contains("pass"), !value.allSatisfy(\.isLowercase), !value.contains("\n") {
            return value.trimmingCharacters(in: .whitespaces).count >= shortestInAFile
        }
        return !value.contains(where: \.isWhitespace) && value.count >= shortestUnderAKey
    }

    /// Whether a key holds a secret, and not a setting about one such as `token_policies`.
    private static func namesASecret(_ key: String) -> Bool {
        let key = key.lowercased()
        return
            (["key", "token", "password", "passwd", "passphrase", "secret"].contains(where: key.contains)
            || ["_pass", "_pwd"].contains(where: key.hasSuffix)) && !namesASetting(key)
    }

    private static func namesASetting(_ key: String) -> Bool {
        let settings = [
            "name", "namespace", "type", "path", "file", "policies", "policy", "authentication", "encryption",
            "index_key",
        ]
        return settings.contains(where: key.lowercased().hasSuffix)
    }
}
