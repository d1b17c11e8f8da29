import Provisioning

/// Scripts that inspect the user's own tables in a store's database; they print nothing where its server cannot tell.
extension MachineStore {
    /// Prints `table`, a name, a count of its reads, and whether it has had rows, for each table that a dump must read.
    package var tableScans: String {
        guard kind != .mariadb else { return "\(client) <<<\(Self.rowsRead.asShellWord)" }
        return ask("SELECT 'table', relid::regclass, seq_scan, pg_relation_size(relid) > 0 \(Self.tables);")
    }

    /// Prints a line for each table that has rows: the MD5 digests of a long word in it, and of its `COPY` command.
    package var tableMarks: String {
        ask(
            #"""
            SELECT format($$SELECT md5(word[1]), %L FROM (SELECT one::text AS line FROM ONLY %s one LIMIT 50) sample,
                regexp_matches(line, '[A-Za-z0-9]+', 'g') word ORDER BY length(word[1]) DESC LIMIT 1$$,
                md5(format('COPY %I.%I', schemaname, relname)), relid::regclass) \#(Self.filledTables) \gexec
            """#)
    }

    /// MariaDB counts only the rows that were read, so it cannot show whether a dump has an empty table.
    private static let rowsRead = """
        SELECT 'table', table_name, coalesce(rows_read, 0), 't' FROM information_schema.tables
        LEFT JOIN information_schema.table_statistics USING (table_schema, table_name)
        WHERE table_schema = database() AND table_type <> 'SEQUENCE' AND engine <> 'MEMORY'
        AND table_name <> 'drill_ledger' AND table_rows > 0;
        """

    private static let tables = """
        FROM pg_stat_user_tables WHERE relname <> 'drill_ledger'
        AND relid IN (SELECT oid FROM pg_class WHERE relkind = 'r' AND relpersistence = 'p')
        AND relid NOT IN (SELECT objid FROM pg_depend WHERE deptype = 'e')
        """

    private static let filledTables = "\(tables) AND pg_relation_size(relid) > 0"

    private func ask(_ sql: String) -> String {
        kind == .postgres ? "\(client) <<<\(sql.asShellWord)" : "true"
    }
}
