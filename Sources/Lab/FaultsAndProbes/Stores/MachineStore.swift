import DrillManifest
import Provisioning
package import StrictYAML

/// A store in a database or a folder of the lab, which needs no table, user or open port from the plays.
///
/// Its scripts use the server's own client, as root on a machine or inside a pod (docs/reference/profiles.md).
package struct MachineStore: Sendable, Equatable {
    /// Where its data is.
    package enum Place: Sendable, Equatable {
        case machine(String)
        /// `NAMESPACE/NAME` of a pod or its workload.
        case pod(String)
        /// `NAMESPACE/NAME` of a claim, whose files are reached on the node of a pod that has it.
        case claim(String)

        /// Its key in a manifest, and the value.
        package var entry: (key: String, name: String) {
            switch self {
            case .machine(let name): ("on", name)
            case .pod(let name): ("pod", name)
            case .claim(let name): ("claim", name)
            }
        }
    }

    package enum Kind: String, CaseIterable, Sendable {
        case postgres, mariadb, sqlite, redis, folder

        /// The keys that can name its place.
        var places: [String] { ["on", keys.contains("path") ? "claim" : "pod"] }

        /// Its keys beside `use` and its place.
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
    package let place: Place
    /// The values of its kind's keys.
    package let settings: [String: String]
    /// The other machines on which its server may become the primary.
    package var replicas: [String] = []
    /// The user who logs in to the machines.
    private let user: String

    package init(_ kind: Kind, in place: Place, _ settings: [String: String?], user: String = "pi") {
        self.kind = kind
        self.place = place
        self.user = user
        self.settings = settings.compactMapValues(\.self)
    }

    package init(_ kind: Kind, _ keys: YAMLMapping, _ components: Components) throws {
        let (key, node) = try keys.exactlyOne(of: kind.places)
        let isList = key == "on" && node.isList && !kind.keys.contains("path")
        let machines = try isList ? components.targets(keys, key: key) : []
        let place: Place =
            switch key {
            case "on": .machine(try machines.first ?? components.machine(node))
            case "pod": .pod(try ObjectName(node).description)
            default: .claim(try ObjectName(node).description)
            }
        _ = try keys["port"]?.int(in: 1...65535)
        _ = try keys["path"]?.string(
            matching: key == "on" ? /\/.*/ : /[^\/].*/,
            key == "on" ? "an absolute path" : "a path inside the claim")
        let needed = key == "claim" && kind == .folder ? [] : ["database", "path"]
        let pairs = try kind.keys.map {
            ($0, try (needed.contains($0) ? keys.require($0) : keys[$0])?.string())
        }
        self.init(kind, in: place, Dictionary(uniqueKeysWithValues: pairs), user: components.user)
        replicas = Array(machines.dropFirst())
    }

    /// The name of its machine, pod or claim.
    package var whereabouts: String { place.entry.name }

    /// The machine that runs ``script(_:)``; nil for the operator's side.
    package var machine: String? { if case .machine(let name) = place { name } else { nil } }

    /// Wraps one of the store's scripts so that it can run on ``machine``; its arguments and its input are passed on.
    package func script(_ script: String) -> String {
        guard case .claim(let text) = place else { return script }
        let claim = ObjectName(text)
        // After a boot, a pod may still seem ready while its volume is not mounted, and that is no empty volume.
        let mounted =
            #"mountpoint -q "$PWD" || [ "$(ls -A)" ] || { echo 'the claim is not mounted' >&2; exit 1; }; "#
        let onNode = #"cd $1; shift; [[ $PWD != *~csi/* ]] || cd mount; "# + mounted + script
        return #"""
            found=$(\#(claim.kubectl) --request-timeout=5s get pvc,pods --output=json | jq -er --arg claim \#(claim.name) \#(Self.findMount.asShellWord)) ||
                { echo 'no running pod has the claim \#(claim)' >&2; exit 1; }
            set -- "'${found#* }'" "$@"
            \#(Self.ssh(to: #""${found%% *}""#, as: user, onNode))
            """#
    }

    /// The command that runs a script as root on a machine, and passes on the calling script's arguments.
    static func ssh(to machine: String, as user: String, _ script: String) -> String {
        // Connect by SSH from outside the machine, so that the client sees a network outage as users do.
        let options = [
            "IdentityFile=/safe/\(OperatorSide.ssh)/id_ed25519",
            "UserKnownHostsFile=/safe/\(OperatorSide.ssh)/known_hosts",
            "BatchMode=yes", "ConnectTimeout=5", "ServerAliveInterval=2", "ServerAliveCountMax=3",
            "ControlMaster=auto", "ControlPath=/tmp/store-%C", "ControlPersist=30",
        ]
        let remote = "sudo bash -euo pipefail -c \(script.asShellWord) store".asShellWord
        return
            #"ssh -F /dev/null -o \#(options.joined(separator: " -o ")) \#(user)@\#(machine) \#(remote) "$@""#
    }

    /// Prints a node and the pattern of the folder in which it has mounted `$claim`.
    private static let findMount = #"""
        (.items[] | select(.kind != "Pod" and .metadata.name == $claim).spec.volumeName) as $volume
        | first(.items[] | select(.kind == "Pod" and .metadata.deletionTimestamp == null
            and any(.status.conditions[]?; .type == "Ready" and .status == "True")
            and any(.spec.volumes[]?; .persistentVolumeClaim.claimName == $claim)))
        | "\(.spec.nodeName) /var/lib/kubelet/pods/\(.metadata.uid)/volumes/*/\($volume)"
        """#

    /// Makes the table or the file.
    ///
    /// A write never creates it, because a new table or file would get in the way of a restore.
    package var prepare: String {
        let table = "CREATE TABLE IF NOT EXISTS drill_ledger (number integer, content text);"
        switch kind {
        case .postgres: return "\(client) <<<\((table + Self.handOver).asShellWord)"
        case .mariadb, .sqlite: return "\(client) <<<\(table.asShellWord)"
        case .redis: return "\(client) set drill_ledger_ready 1"
        case .folder: return "touch \(file); chown --reference=\(word("path")) \(file); sync \(word("path"))"
        }
    }

    /// Makes another database in its PostgreSQL.
    package func creating(database name: String) -> String {
        "\(client) <<<" + "CREATE DATABASE \"\(name.replacing("\"", with: "\"\""))\";".asShellWord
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

    /// Succeeds if its server is the primary.
    var isPrimary: String {
        switch kind {
        case .postgres: "\(client) <<<'SELECT pg_is_in_recovery()' | grep -x f"
        case .mariadb:
            #"[[ $(\#(client) <<<"SELECT @@read_only; SHOW SLAVE STATUS") =~ ^(0|OFF)($|.*$'\t'No$'\t'No$'\t') ]]"#
        case .redis: "\(client) role </dev/null | grep -x master"
        case .sqlite, .folder: "true"
        }
    }

    /// Prints a number that grows whenever its records are read, as a dump does; it fails unless the server counts that.
    package var readCount: String {
        let sql =
            kind == .postgres
            ? "SELECT seq_scan FROM pg_stat_user_tables WHERE relname = 'drill_ledger';"
            : "SET GLOBAL userstat = 1; SELECT coalesce(sum(rows_read), 0) FROM information_schema.table_statistics "
                + "WHERE table_schema = database() AND table_name = 'drill_ledger';"
        return "\(client) <<<\(sql.asShellWord)"
    }

    /// Deletes all data of the database or folder, and not only the records.
    package var deletion: String {
        switch kind {
        case .postgres: "\(client) <<<\(Self.dropTables.asShellWord)"
        case .mariadb:
            "\(client) <<<\("DROP DATABASE `\(settings["database", default: ""])`".asShellWord)"
        case .redis: "\(client) flushall || \(client) eval \(Self.deleteKeys.asShellWord) 0"
        case .sqlite: "rm \(word("path")); rm -f \(word("path"))-{wal,shm,journal}"
        case .folder: "find \(word("path"))/ -xdev -mindepth 1 -delete"
        }
    }

    /// Drops its database, whoever is connected to it.
    package var drop: String {
        let name = settings["database", default: ""].replacing("\"", with: "\"\"")
        let sql = "\\connect template1\nDROP DATABASE \"\(name)\" WITH (FORCE)"
        return kind == .postgres ? "\(client) <<<\(sql.asShellWord)" : deletion
    }

    /// Writes only if the key from ``prepare`` exists, so that an emptied Redis refuses records as a dropped table does.
    private static let writeIfPrepared =
        #"assert(redis.call("get", "drill_ledger_ready"), "emptied") redis.call("hset", "drill_ledger", ARGV[1], ARGV[2])"#

    /// Deletes the keys one by one, because Bitnami's charts disable `FLUSHALL`.
    private static let deleteKeys = #"""
        for number in redis.call("info", "keyspace"):gmatch("db(%d+):") do
            redis.call("select", number)
            for _, key in ipairs(redis.call("keys", "*")) do redis.call("del", key) end
        end
        """#

    private static let dropTables = #"""
        SELECT format('DROP TABLE IF EXISTS %I.%I CASCADE', schemaname, tablename) FROM pg_tables
            WHERE schemaname !~ '^(pg_|information_schema)' \gexec
        """#

    /// Gives the table the same owner as most other tables, so that whoever dumps and restores those can include it.
    private static let handOver = #"""
        GRANT SELECT ON drill_ledger TO PUBLIC;
        SELECT format('ALTER TABLE drill_ledger OWNER TO %I', coalesce(
            (SELECT mode() WITHIN GROUP (ORDER BY tableowner) FROM pg_tables
                WHERE schemaname !~ '^(pg_|information_schema)' AND tablename <> 'drill_ledger'),
            pg_get_userbyid(datdba))) FROM pg_database WHERE datname = current_database() \gexec
        """#

    private var file: String { word("path") + "/drill-ledger.txt" }

    /// A setting as a shell word; the default is `.`, so that a folder without a `path` is its whole claim.
    private func word(_ key: String) -> String { settings[key, default: "."].asShellWord }

    private func option(_ flag: String, _ key: String) -> String {
        settings[key] == nil ? "" : " \(flag) \(word(key))"
    }

    /// The command that talks to the server; passwords come from where the server itself has them.
    var client: String { "\(entering)sh -c \(clientScript.asShellWord) \(kind.rawValue)" }

    private var entering: String {
        if case .pod(let text) = place {
            let pod = ObjectName(text)
            return "\(pod.kubectl) exec --stdin --quiet \(pod.name)\(option("--container", "container")) -- "
        }
        let container = settings["container"].map {
            #""$(command -v docker || echo podman)" exec --interactive \#($0.asShellWord) "#
        }
        return container ?? (kind == .postgres ? "cd /; runuser -u postgres -- " : "")
    }

    /// Defines `setting NAME...`, which prints the first NAME that has a value, in `$NAME` or in the file `$NAME_FILE`.
    private static let setting = #"""
        setting() {
            for name; do
                eval "value=\$$name file=\$${name}_FILE"
                [ -n "$value" ] || [ ! -r "$file" ] || value=$(cat "$file")
                [ -z "$value" ] || { printf %s "$value"; return; }
            done
            false
        }
        """#

    private var clientScript: String {
        switch kind {
        case .postgres:
            #"""
            \#(Self.setting)
            export PGUSER=postgres PGPASSWORD
            # In Bitnami's image, the named user is no administrator, and `postgres` has a password of its own.
            if ! PGPASSWORD=$(setting POSTGRES_POSTGRES_PASSWORD POSTGRESQL_POSTGRES_PASSWORD); then
                PGUSER=$(setting POSTGRES_USER POSTGRESQL_USERNAME || echo postgres)
                PGPASSWORD=$(setting POSTGRES_PASSWORD POSTGRESQL_PASSWORD)
            fi
            exec psql -XAtqw -F '\#t' -v ON_ERROR_STOP=1 -d \#(word("database"))\#(option("-p", "port"))
            """#
        case .mariadb:
            #"""
            \#(Self.setting)
            export MYSQL_PWD="$(setting MARIADB_ROOT_PASSWORD MYSQL_ROOT_PASSWORD)"
            user=$(setting MARIADB_ROOT_USER MYSQL_ROOT_USER || echo root)
            exec "$(command -v mariadb || echo mysql)" --user="$user" --batch --skip-column-names \#(word("database"))
            """#
        case .redis:
            #"""
            \#(Self.setting)
            password=$(setting REDIS_PASSWORD VALKEY_PASSWORD KEYDB_PASSWORD ||
                cat /etc/redis/redis.conf /etc/valkey/valkey.conf /etc/keydb/keydb.conf 2>/dev/null |
                sed -n 's/^requirepass "*\([^"]*\)"*$/\1/p')
            if [ -z "$password" ]; then
                login=$(cat /etc/redis/* /etc/valkey/* /etc/keydb/* 2>/dev/null |
                    sed -En '/ (\+@all|allcommands)/s/^user ([^ ]+) (.* )?>([^ ]+).*/\1 \3/p' | head -n 1)
                password=${login#* }
                [ -z "$login" ] || set -- --user "${login%% *}" "$@"
            fi
            [ -z "$password" ] || export REDISCLI_AUTH="$password"
            program=$(command -v redis-cli || command -v valkey-cli || command -v keydb-cli || echo redis-cli)
            exec "$program" -e\#(option("-h", "host"))\#(option("-p", "port")) "$@"
            """#
        case .sqlite:
            #"""
            exec python3 -ISc 'import pathlib, sqlite3, sys
            with sqlite3.connect(pathlib.Path(sys.argv[1]).absolute().as_uri() + "?mode=rw", uri=True) as database:
                for row in database.execute(sys.stdin.read()):
                    print(*row, sep="\t")' \#(word("path"))
            """#
        case .folder: ""
        }
    }
}
