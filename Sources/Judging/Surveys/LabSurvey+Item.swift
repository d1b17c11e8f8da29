extension LabSurvey {
    /// The kinds of item, in the order in which their differences are reported.
    package enum Kind: String, Codable, Sendable, CaseIterable {
        case machine, server, database, table, keyspace, dump, sequence, view, definition, role
        case claim, volume, folder, repository, file, mount, secret, policy
        case configMap = "config map"
        case unit, timer, container, workload, application, node, port, firewall, crontab
        case cronJob = "cron job"

        /// Whether this kind is a service, and so needs time to start.
        var starts: Bool { [.server, .unit, .timer, .container, .workload, .port].contains(self) }

        /// Whether an item of this kind has a path in the file system.
        var isInFolder: Bool { [.file, .folder, .repository].contains(self) }

        /// The noun for the things that ``Item/count`` counts, such as `row`.
        var member: String {
            switch self {
            case .table: "row"
            case .keyspace: "key"
            case .dump: "record"
            case .repository: "commit"
            case .crontab: "job"
            case .firewall: "rule"
            case .file: "line"
            default: "file"
            }
        }
    }

    /// Something that an item does, such as `runs` or `grants SELECT to backup`.
    ///
    /// Only the states that the code checks for have constants here.
    package struct State: RawRepresentable, Codable, Sendable, Hashable, ExpressibleByStringLiteral {
        package let rawValue: String

        package init(rawValue: String) { self.rawValue = rawValue }
        package init(stringLiteral text: String) { rawValue = text }

        package static let runs: State = "runs"
        package static let listens: State = "listens"
        package static let hasReadyPod: State = "has a ready pod"
        package static let startsAtBoot: State = "starts at boot"

        /// The states that show that a service has started, such as `runs` for a unit and `listens` for a port.
        static let ofStartedService: Set<State> = [.runs, .listens, .hasReadyPod]
    }

    /// What a file or a folder seems to be, judging by its name.
    ///
    /// A lost cache or backup is always reported, but the case may still pass.
    enum Name: String, Codable, Sendable {
        /// A log, a cache, a temporary file, or a file that the system creates again.
        case cache
        case backup
    }

    /// How serious the loss of an item would be, judged by its content.
    enum Worth: String, Codable, Sendable {
        /// The item is easy to create again.
        ///
        /// Examples are a new user's default files, and a dump that has only settings.
        case none
        case data
        /// The file contains a private key.
        case key
    }

    /// The hashes of the long words in one value of a Kubernetes Secret.
    ///
    /// They make it possible to recognize a password inside a longer value, such as a URL. `plain` is made from the
    /// decoded value, and `encoded` from its Base64 text.
    struct SecretWords: Codable, Sendable, Equatable {
        let plain: Set<String>
        let encoded: Set<String>
    }

    /// One thing in a lab, such as a machine, a service, a table or a file.
    ///
    /// All kinds of item are compared by the same rules. For example, ``count`` must not decrease, whether it counts rows
    /// or files.
    package struct Item: Sendable, Equatable {
        /// The place that contains the item: the name of a machine, or `kubernetes` or `vault`.
        package var place: String
        package var kind: Kind
        package var name: String
        /// The kind and name of the parent item, such as `database club`; empty if there is no parent.
        package var within = ""
        /// The properties that must stay the same, such as the owner.
        package var facts: [String: String] = [:]
        /// The things that the item does, such as `runs` or `listens`.
        ///
        /// A later survey must find each of these states again. It may find additional states.
        package var states: [State] = []
        /// The hash of each named component of the item, such as `trigger audit` of a table.
        ///
        /// A later survey must find the same hashes.
        var parts: [String: String] = [:]
        /// A number that must not decrease, such as the value of a sequence.
        package var position: Int?
        /// The number of rows, keys, commits, jobs or files in the item, which must not decrease.
        package var count: Int?
        /// Details that help to find or interpret the item, such as a database's port.
        package var about: [String: String] = [:]
        /// The sorted checksums of the rows; nil if the rows were only counted.
        ///
        /// A later survey must find each row again.
        var rows: Checksums?
        /// The names of the columns of a small table.
        var columns: [String]?
        /// The checksums of the cells of a small table, row by row.
        var cells: Checksums?
        /// The sorted checksums of a text file's lines.
        ///
        /// They are compared if the file is allowed to change, like a log. Other files are compared as a whole.
        var lines: Checksums?
        /// True for a JSON file.
        ///
        /// Its keys and values then take the place of text lines in ``lines``.
        var isJSON: Bool?
        /// For a configuration file, maps each setting's name to a checksum of its values.
        var settings: [String: Int]?
        /// For a port with TLS, the certificate for each host name that a client asks for.
        ///
        /// The empty key is for a client that sends no host name.
        var certificates: [String: ServedCertificate]?
        /// For a machine's root folder, the files of packages that have changed since the first survey.
        var packageFiles: [PackageFile]?
        /// The file system's metadata, which shows whether the file or folder was touched.
        var trace: Trace?
        /// The label of the server that this data belongs to.
        package var server: String?
        /// The reason why the content was not read, or was read only in part.
        var doubt: String?
        /// Whether a program rewrites this file or folder by itself, as a database does with its data folder.
        ///
        /// Even a correct restore gives such files other bytes. So the item is judged as one unit, and not file by file.
        var isWhole = false
        /// What the item's name suggests: a cache, a backup, or neither (nil).
        ///
        /// In a cache or a backup, only the file names are compared. Everything in the manifest's `data` folders counts
        /// as data, whatever its name is.
        var looksLike: Name?
        var worth = Worth.data
        /// Whether nothing shows that this item belongs to the user's own data.
        ///
        /// Examples are a file outside all volumes and `data` folders, a template database, and an object of Kubernetes.
        package var isPeripheral = false

        // The following properties are filled only when a change is rehearsed.

        /// The database's internal id for each of ``columns``.
        ///
        /// Renaming a column or its table keeps the id.
        var columnIDs: [String]?
        /// The columns that allow no NULL and have no default, so that each insert must fill them.
        var requiredColumns: [String]?
        /// For a table, its generated id and its foreign keys.
        var keys: TableKeys?
        var rules: TableRules?
        /// For a table, the verb of each statement that has deleted or overwritten, by a digest without its values.
        ///
        /// It is nil if the table's server does not note them. It may lack those on a table that had rows at first.
        var statements: [String: String]?
        /// In the first survey, the key of each row of ``cells``, such as `id=7`; nil if the table has none.
        var rowNames: [String]?
        /// For a database server, each error for a missing right in its log, with the beginning of the statement.
        package var refusals: [String: String]?
        /// For a partition, the names of its parent tables, with the topmost table last.
        var partitionOf: [String]?
        /// The columns that were dropped or moved to another table.
        ///
        /// Their cells are not compared.
        var absentColumns: Set<String> = []
        /// For a text file, the existing folders whose paths appear in the text.
        var namedFolders: Set<String>?
        /// For each key of a Kubernetes Secret, hashes that help to recognize a password in the key's value.
        var words: [String: SecretWords]?
        /// For a machine's root folder, the version of each Debian package.
        var packages: [String: String]?
        /// Maps a setting's name to its value, but only for harmless values such as numbers and schedules.
        var plainValues: [String: String]?
        /// True for a file that has the same content as a file of an installed program.
        var isCopy: Bool?

        /// Creates an item that has no details yet, such as `Item(.table, "payments", in: "db")`.
        package init(_ kind: Kind, _ name: String, in place: String, states: [State] = []) {
            self.kind = kind
            self.name = name
            self.place = place
            self.states = states
        }

        /// The text that identifies the item for the user, such as `db: table payments`.
        ///
        /// Messages show it, and the user writes it into a case's `mayDiffer` to allow the item to differ.
        package var label: String { "\(place): \(kind.rawValue) \(name)" }

        package var id: String { within.isEmpty ? label : "\(label) in \(within)" }
        var parentID: String? { within.isEmpty ? nil : "\(place): \(within)" }

        /// The id of the folder that directly contains this item, such as `/srv/app/img` for `/srv/app/img/1.png`.
        ///
        /// The outermost folder, here `/srv/app`, has an id of another form. Use ``parentID`` to find that folder.
        var folderID: String? {
            guard kind.isInFolder, !within.isEmpty, let slash = name.lastIndex(of: "/") else { return nil }
            return "\(place): folder \(name[..<slash]) in \(within)"
        }

        var looksLikeCacheOrBackup: Bool { looksLike != nil }

        var isRewrittenByProgram: Bool { isWhole }

        /// Whether this file or folder is neither in a volume nor in a folder that the manifest lists under `data`.
        var isOutsideDataFolders: Bool { isPeripheral }

        var hasFileMetadata: Bool { trace != nil }

        /// Whether this is a folder whose files are surveyed one by one.
        ///
        /// A database's data folder is surveyed as a whole. In a very large folder, the files are only counted.
        var isFolderOfSeparateItems: Bool { kind == .folder && !isRewrittenByProgram && count == nil }

        func isDataFile(of server: Item) -> Bool { isRewrittenByProgram && self.server == server.label }

        /// Whether this item is a server whose data is read with a dump command.
        var isDumped: Bool { about["owns"] != nil }

        /// Whether this item is a unit whose program has exited with status 0, although nobody has stopped it.
        var hasEndedByItself: Bool { about["ended"] != nil }

        var isConfiguration: Bool { name.hasPrefix("/etc/") || name.hasSuffix(".conf") }

        /// A key for grouping items: for example, all files of one folder have the same key.
        var family: String {
            let folderEnd = name.lastIndex(of: "/") ?? name.startIndex
            return "\(place): \(kind.rawValue) \(name[..<folderEnd]) in \(within)"
        }

        /// Whether the item is so large that its content cannot be compared.
        var isOnlyCounted: Bool {
            let hasCountButNoChecksums = count != nil && rows == nil
            if hasCountButNoChecksums { return true }
            let isNotFullyRead = doubt != nil
            return isNotFullyRead && [.file, .folder, .volume].contains(kind)
        }
    }
}

extension LabSurvey.Item: Codable {
    /// The spelling of ``isPeripheral`` in records that were kept before version 2.
    private enum OlderKeys: CodingKey { case isExtra }

    private enum CodingKeys: CodingKey {
        case place, kind, name, within, facts, states, parts, position, count, about, rows, columns, cells
        case trace, server, doubt, isWhole, looksLike, isPeripheral, lines, isJSON, packageFiles, worth
        case columnIDs, requiredColumns, partitionOf, namedFolders, words, packages, settings, certificates
        case plainValues, isCopy, keys, refusals, rules, statements, rowNames
    }

    /// Decodes an item, with defaults for the empty values that the readers leave out.
    package init(from decoder: any Decoder) throws {
        let keys = try decoder.container(keyedBy: CodingKeys.self)
        func value<Value: Decodable>(_ key: CodingKeys) throws -> Value? {
            try keys.decodeIfPresent(Value.self, forKey: key)
        }
        self.init(
            try keys.decode(LabSurvey.Kind.self, forKey: .kind), try keys.decode(String.self, forKey: .name),
            in: try keys.decode(String.self, forKey: .place), states: try value(.states) ?? [])
        within = try value(.within) ?? ""
        facts = try value(.facts) ?? [:]
        parts = try value(.parts) ?? [:]
        about = try value(.about) ?? [:]
        position = try value(.position)
        count = try value(.count)
        rows = try value(.rows)
        columns = try value(.columns)
        cells = try value(.cells)
        trace = try value(.trace)
        server = try value(.server)
        doubt = try value(.doubt)
        looksLike = try value(.looksLike)
        lines = try value(.lines)
        isJSON = try value(.isJSON)
        packageFiles = try value(.packageFiles)
        settings = try value(.settings)
        certificates = try value(.certificates)
        columnIDs = try value(.columnIDs)
        requiredColumns = try value(.requiredColumns)
        partitionOf = try value(.partitionOf)
        namedFolders = try value(.namedFolders)
        words = try value(.words)
        packages = try value(.packages)
        plainValues = try value(.plainValues)
        isCopy = try value(.isCopy)
        self.keys = try value(.keys)
        refusals = try value(.refusals)
        rules = try value(.rules)
        statements = try value(.statements)
        rowNames = try value(.rowNames)
        worth = try value(.worth) ?? .data
        isWhole = try value(.isWhole) ?? false
        let older = try decoder.container(keyedBy: OlderKeys.self)
        isPeripheral = try value(.isPeripheral) ?? older.decodeIfPresent(Bool.self, forKey: .isExtra) ?? false
    }
}
