/// What a command changes, and with which program, ignoring which backup it reads.
///
/// Two ways to do the same thing make the same changes.
struct CommandEffect: Hashable {
    /// The machine and the container, as far as they are written.
    private let place: [String]
    private let program: String
    private let target: Set<String>
    /// Whether it names a backup.
    let restores: Bool

    /// Maps each program to an equivalent one, so that `pg_restore` and `psql` count as the same.
    private static let families = [
        "pg_restore": "psql", "mariadb": "mysql", "gunzip": "gzip", "cp": "rsync", "scp": "rsync",
    ]
    /// Programs that only prepare or follow the work of another.
    private static let helpers: Set = ["mkdir", "chown", "chmod", "gzip", "zstd", "xz", "sudo", "su"]
    private static let archives: Set<Substring> = [
        "sql", "dump", "dmp", "tar", "tgz", "gz", "bz2", "xz", "zst", "zip", "bak", "backup", "snap", "rdb",
        "img",
    ]

    /// The changes of a script that is typed at a place; commands that only read make none.
    static func all(in text: String, typedAt place: [String]) -> Set<CommandEffect> {
        Set(
            ShellScript(text).commands.flatMap { command in
                let calls = Call.all(in: command)
                let route = calls.filter { $0.isWrapper && ($0.name == "ssh" || $0.isKubectl || $0.isDocker) }
                    .flatMap { outer in
                        outer.arguments.prefix { word in
                            !word.has(" ") && !calls.contains { $0.program.text == word }
                        }
                    }
                return calls.compactMap {
                    CommandEffect($0, place: place + route.filter { !$0.hasPrefix("-") })
                }
            })
    }

    private init?(_ call: Call, place: [String]) {
        program = Self.families[call.name] ?? call.name
        guard !call.isWrapper, !ReadOnlyCommands.reads(call), !Vocabulary.builtins.contains(program),
            !Self.helpers.contains(program)
        else { return nil }
        let values = call.arguments.compactMap { word in
            word.hasPrefix("-") ? word.firstIndex(of: "=").map { String(word[$0...].dropFirst()) } : word
        }
        self.place = place
        target = Set(values.filter { !Self.isBackup($0) })
        restores = values.contains(where: Self.isBackup)
    }

    /// Whether a word names an archive or a snapshot.
    static func isBackup(_ word: String) -> Bool {
        let isID =
            word.utf8.count >= 8 && word.utf8.contains(where: \.isDigit)
            && word.allSatisfy { $0.isHexDigit || "-_".contains($0) }
        let isPlaceholder = word.utf8.first == ShellScript.mask
        return word == "latest" || isID || isPlaceholder
            || word.split(separator: ".").dropFirst().last.map(archives.contains) == true
    }
}
