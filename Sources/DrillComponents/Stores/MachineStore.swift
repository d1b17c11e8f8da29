import DrillManifest
import StrictYAML

/// A store in a database or a folder of a machine, which needs no table, user or open port from the plays.
///
/// Its scripts run there as root, with the server's own client (docs/stores.md).
package struct MachineStore: Sendable, Equatable {
    package enum Kind: String, CaseIterable, Sendable {
        case postgres, mariadb, sqlite, redis, folder

        /// Its keys beside `use` and `on`.
        package var keys: [String] {
            switch self {
            case .postgres: ["container", "port", "database"]
            case .mariadb: ["container", "database"]
            case .redis: ["container", "host", "port"]
            case .sqlite, .folder: ["path"]
            }
        }
    }

    package let kind: Kind
    package let machine: String
    /// The values of its kind's keys.
    package let settings: [String: String]

    package init(_ kind: Kind, on machine: String, _ settings: [String: String?]) {
        (self.kind, self.machine, self.settings) = (kind, machine, settings.compactMapValues(\.self))
    }

    init(_ kind: Kind, _ keys: YAMLMapping, _ components: Components) throws {
        _ = try keys["port"]?.int(in: 1...65535)
        _ = try keys["path"]?.string(matching: /\/.*/, "an absolute path")
        let pairs = try kind.keys.map { key in
            (key, try (["database", "path"].contains(key) ? keys.require(key) : keys[key])?.string())
        }
        self.init(
            kind, on: try components.machine(keys.require("on")), Dictionary(uniqueKeysWithValues: pairs))
    }

    /// Makes the table or the file.
    ///
    /// A write never does, because it would then get in the way of a restore.
    package var prepare: String {
        let table = "CREATE TABLE IF NOT EXISTS drill_ledger (number integer, content text);"
        switch kind {
        case .postgres: return "\(client) <<<\((table + Self.handOver).asShellWord)"
        case .mariadb, .sqlite: return "\(client) <<<\(table.asShellWord)"
        case .redis: return "\(client) set drill_ledger_ready 1"
        case .folder: return "touch \(file); chown --reference=\(word("path")) \(file); sync \(word("path"))"
        }
    }

    /// Stores its input under the number `$1`.
    package var write: String {
        switch kind {
        case .postgres, .mariadb, .sqlite:
            #"\#(client) <<<"INSERT INTO drill_ledger VALUES ($1, '$(sed "s/'/''/g")');""#
        case .redis: #"\#(client) eval \#(Self.writeIfPrepared.asShellWord) 0 "$1" "$(cat)""#
        case .folder:
            #"printf '%s\t%s\n' "$1" "$(cat)" | dd of=\#(file) oflag=append conv=nocreat,notrunc,fsync status=none"#
        }
    }

    /// Prints each record's number, a tab and its content.
    package var readAll: String {
        switch kind {
        case .postgres, .mariadb, .sqlite: "\(client) <<<'SELECT number, content FROM drill_ledger;'"
        case .redis: "\(client) hgetall drill_ledger </dev/null | sed '/^$/d' | paste - -"
        case .folder: "[ ! -e \(file) ] || cat \(file)"
        }
    }

    /// Deletes all data of the database or folder, and not only the records.
    var deletion: String {
        switch kind {
        case .postgres: "\(client) <<<\(Self.dropTables.asShellWord)"
        case .mariadb:
            "\(client) <<<\("DROP DATABASE `\(settings["database", default: ""])`".asShellWord)"
        case .redis: "\(client) flushall"
        case .sqlite: "rm \(word("path")); rm -f \(word("path"))-{wal,shm,journal}"
        case .folder: "find \(word("path"))/ -xdev -mindepth 1 -delete"
        }
    }

    /// An emptied Redis must take no record, as a database without its table does.
    private static let writeIfPrepared =
        #"assert(redis.call("get", "drill_ledger_ready"), "emptied") redis.call("hset", "drill_ledger", ARGV[1], ARGV[2])"#

    private static let dropTables = #"""
        SELECT format('DROP TABLE IF EXISTS %I.%I CASCADE', schemaname, tablename) FROM pg_tables
            WHERE schemaname !~ '^(pg_|information_schema)' \gexec
        """#

    /// Gives the table the owner of most others, so that whoever dumps and restores those can do the same with it.
    private static let handOver = #"""
        GRANT SELECT ON drill_ledger TO PUBLIC;
        SELECT format('ALTER TABLE drill_ledger OWNER TO %I', coalesce(
            (SELECT mode() WITHIN GROUP (ORDER BY tableowner) FROM pg_tables
                WHERE schemaname !~ '^(pg_|information_schema)' AND tablename <> 'drill_ledger'),
            pg_get_userbyid(datdba))) FROM pg_database WHERE datname = current_database() \gexec
        """#

    private var file: String { word("path") + "/drill-ledger.txt" }

    private func word(_ key: String) -> String { settings[key, default: ""].asShellWord }

    private func option(_ flag: String, _ key: String) -> String {
        settings[key] == nil ? "" : " \(flag) \(word(key))"
    }

    /// The command that talks to the server; passwords come from where the server itself has them.
    private var client: String {
        let place = settings["container"].map {
            #""$(command -v docker || echo podman)" exec --interactive \#($0.asShellWord) "#
        }
        return (place ?? (kind == .postgres ? "cd /; runuser -u postgres -- " : ""))
            + "sh -c \(clientScript.asShellWord) \(kind.rawValue)"
    }

    private var clientScript: String {
        switch kind {
        case .postgres:
            #"""
            export PGPASSWORD="$POSTGRES_PASSWORD" PGUSER="${POSTGRES_USER:-postgres}"
            exec psql -XAtqw -F '\#t' -v ON_ERROR_STOP=1 -d \#(word("database"))\#(option("-p", "port"))
            """#
        case .mariadb:
            #"""
            file=${MARIADB_ROOT_PASSWORD_FILE:-${MYSQL_ROOT_PASSWORD_FILE:-/dev/null}}
            export MYSQL_PWD="${MARIADB_ROOT_PASSWORD:-${MYSQL_ROOT_PASSWORD:-$(cat "$file")}}"
            exec "$(command -v mariadb || echo mysql)" --user=root --batch --skip-column-names \#(word("database"))
            """#
        case .redis:
            #"""
            password=${REDIS_PASSWORD:-$(sed -n 's/^requirepass "*\([^"]*\)"*$/\1/p' /etc/redis/redis.conf 2>/dev/null)}
            [ -z "$password" ] || export REDISCLI_AUTH="$password"
            exec redis-cli -e\#(option("-h", "host"))\#(option("-p", "port")) "$@"
            """#
        case .sqlite:
            #"""
            exec python3 -ISc 'import pathlib, sqlite3, sys
            with sqlite3.connect(pathlib.Path(sys.argv[1]).as_uri() + "?mode=rw", uri=True) as database:
                for row in database.execute(sys.stdin.read()):
                    print(*row, sep="\t")' \#(word("path"))
            """#
        case .folder: ""
        }
    }
}
