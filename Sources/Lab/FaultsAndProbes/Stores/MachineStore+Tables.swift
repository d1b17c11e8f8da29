import Provisioning

/// Scripts that inspect the user's own tables in a store's database; they print nothing unless it is PostgreSQL.
extension MachineStore {
    /// Prints `table`, an id and the number of full reads, with tabs between them, for each table that has had rows.
    package var tableScans: String { ask("SELECT 'table', relid, seq_scan \(Self.filledTables);") }

    /// Prints a line for each table that has rows: the MD5 digests of a long word in it, and of its `COPY` command.
    package var tableMarks: String {
        ask(
            #"""
            SELECT format($$SELECT md5(word[1]), %L FROM (SELECT one::text AS line FROM ONLY %s one LIMIT 50) sample,
                regexp_matches(line, '[A-Za-z0-9]+', 'g') word ORDER BY length(word[1]) DESC LIMIT 1$$,
                md5(format('COPY %I.%I', schemaname, relname)), relid::regclass) \#(Self.filledTables) \gexec
            """#)
    }

    private static let filledTables =
        "FROM pg_stat_user_tables WHERE relname <> 'drill_ledger' AND pg_relation_size(relid) > 0"

    private func ask(_ sql: String) -> String {
        kind == .postgres ? "\(client) <<<\(sql.asShellWord)" : "true"
    }
}
