import Machines

/// The parts of the databases that stay the same while clients write to them.
///
/// These are some tables' rows, every definition and grant, and the settings that keep the data safe.
struct StandingData: Sendable {
    /// A digest for each part, by its name.
    let digests: [String: String]
    /// For each database, a digest of which transactions wrote its catalogs: while it is the same, no definition
    /// changed.
    var catalogs: [String: String] = [:]
}

extension StandingData {
    private static let rows = [
        "erp": ["customers", "invoices"], "shortener": ["links WHERE slug LIKE 'seed-%'"],
    ]

    /// Reads it from the server.
    ///
    /// Definitions are read only if the catalogs have changed since `earlier`, because that takes an emulated machine
    /// ten seconds.
    ///
    /// - Throws: ``DrillError`` with what the server said.
    init(of database: Database, since earlier: StandingData?) async throws {
        var digests: [String: String] = [:]
        var catalogs: [String: String] = [:]
        for name in Database.names {
            let parts = Self.rows[name, default: []].map { part in
                let table = part.prefix { $0 != " " }
                return
                    "SELECT '\(table)', md5(string_agg(r::text, '|' ORDER BY r::text)) FROM (SELECT * FROM \(part)) r"
            }
            let said = try await database.ask(
                ([Self.writing] + parts).joined(separator: " UNION ALL "), in: name)
            for line in said.split(separator: "\n") {
                let words = line.split(separator: "|", maxSplits: 1, omittingEmptySubsequences: false)
                guard words.count == 2 else { continue }
                digests["\(name), \(words[0])"] = String(words[1])
            }
            catalogs[name] = digests.removeValue(forKey: "\(name), catalogs")
            let definitions = "\(name), definitions"
            if let known = earlier?.digests[definitions], earlier?.catalogs[name] == catalogs[name] {
                digests[definitions] = known
            } else {
                let dump = try await database.administrate(["sh", "-c", Self.dump, "-", name])
                guard dump.exit == 0 else {
                    throw DrillError("\(name) cannot be read", lastSeen: dump.stderr)
                }
                digests[definitions] = dump.stdout
            }
        }
        // A restore may have changed the archive's schedule, on which the allowed losses are based, or the settings
        // that keep the data safe.
        digests["how it keeps its data"] = try await database.ask(
            "SELECT string_agg(name || '=' || setting, ' ' ORDER BY name) FROM pg_settings "
                + "WHERE name IN ('archive_mode', 'archive_command', 'archive_timeout', 'wal_level', "
                + "'fsync', 'full_page_writes', 'synchronous_commit', 'data_checksums')")
        self.digests = digests
        self.catalogs = catalogs
    }

    /// A query for a digest of which transactions wrote the catalogs that every change of a definition touches.
    ///
    /// Catalogs of roles are left out, because leases create and drop roles all the time.
    private static let writing: String = {
        let catalogs = """
            pg_database pg_namespace pg_extension pg_type pg_proc pg_class pg_attribute pg_attrdef pg_constraint pg_index \
            pg_trigger pg_rewrite pg_policy pg_default_acl pg_description pg_db_role_setting pg_shdescription
            """
        let rows = catalogs.split(separator: " ").map {
            "(SELECT string_agg(xmin::text, ' ' ORDER BY ctid) FROM \($0))"
        }
        return "SELECT 'catalogs', md5(concat(\(rows.joined(separator: ", '|', "))))"
    }()

    /// Prints a digest of the definitions, without the token that pg_dump generates again each time.
    private static let dump = """
        set -eu
        dump=$(pg_dump --schema-only --create "$1")
        printf '%s' "$dump" | sed '/^.\\(un\\)\\{0,1\\}restrict /d' | md5sum
        """

    /// The names of the parts that have changed, sorted.
    func changes(from before: StandingData) -> [String] {
        Set(digests.keys).union(before.digests.keys).sorted().filter { digests[$0] != before.digests[$0] }
    }
}
