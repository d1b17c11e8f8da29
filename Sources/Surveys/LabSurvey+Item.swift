extension LabSurvey {
    /// The kinds of item, in the order in which their differences are reported.
    package enum Kind: String, Codable, Sendable, CaseIterable {
        case machine, server, database, table, keyspace, dump, sequence, view, definition, role
        case claim, volume, folder, repository, file, mount, secret, policy
        case configMap = "config map"
        case unit, timer, container, workload, application, node, port, firewall, crontab
        case cronJob = "cron job"

        /// Whether such an item may just be slow to start, and so is waited for.
        var starts: Bool { [.server, .unit, .timer, .container, .workload, .port].contains(self) }

        /// Whether such an item has a path in a folder.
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

    /// Something that an item does, such as `grants SELECT to backup`; those that the engine acts on have names here.
    package struct State: RawRepresentable, Codable, Sendable, Hashable, ExpressibleByStringLiteral {
        package let rawValue: String

        package init(rawValue: String) { self.rawValue = rawValue }
        package init(stringLiteral text: String) { rawValue = text }

        package static let runs: State = "runs"
        package static let listens: State = "listens"
        package static let hasReadyPod: State = "has a ready pod"
        package static let startsAtBoot: State = "starts at boot"

        /// Those that a service has once it has started.
        static let ofStartedService: Set<State> = [.runs, .listens, .hasReadyPod]
    }

    /// The purpose that the name of a file or a folder suggests.
    ///
    /// It can turn a failure into a warning, and never hides a loss.
    enum Name: String, Codable, Sendable {
        /// A log, a cache, a temporary file, or what the system makes again.
        case cache
        case backup
    }

    /// How serious the loss of a file would be, judged by its content.
    enum Worth: String, Codable, Sendable {
        /// It is as each new user gets it, or it is the part of a dump that has only settings.
        case none
        case data
        /// It has a private key.
        case key
    }

    /// The digests of the long words in one value of a Secret, and of those in its Base64.
    struct SecretWords: Codable, Sendable, Equatable {
        let plain: Set<String>
        let encoded: Set<String>
    }

    /// One thing in a lab.
    ///
    /// Each property has one rule of comparison, which is the same for all kinds.
    package struct Item: Sendable, Equatable {
        /// A machine's name, or `kubernetes` or `vault`.
        package var place: String
        package var kind: Kind
        package var name: String
        /// The kind and name of the item that contains it, such as `database club`; empty if none does.
        package var within = ""
        /// The properties that must stay the same, such as the owner.
        package var facts: [String: String] = [:]
        /// The activities that must continue, such as `runs`.
        ///
        /// New states are allowed.
        package var states: [State] = []
        /// The digests of the parts that must stay, by names such as `trigger audit`.
        var parts: [String: String] = [:]
        /// The names of the facts, states and parts that only `schema: 4` demands.
        var extras: [String]?
        /// A number that must not go back.
        package var position: Int?
        /// How many rows, keys, commits, jobs or files it has, which must not become fewer.
        package var count: Int?
        /// Details that help to find or interpret the item, such as a database's port.
        package var about: [String: String] = [:]
        /// The sorted checksums of its rows, none of which may be missing later; nil if they were only counted.
        var rows: Checksums?
        /// The columns of a small table, and the checksums of its cells, row by row.
        var columns: [String]?
        var cells: Checksums?
        /// The sorted checksums of a text file's lines, which count only if its program writes it.
        var lines: Checksums?
        /// Whether ``lines`` has the keys and values of a JSON document instead of lines.
        var isJSON: Bool?
        /// For a file of settings, a checksum for the values of each name.
        var settings: [String: Int]?
        /// For a port with TLS, what it serves for each name that a client sends; the empty name stands for none.
        var certificates: [String: ServedCertificate]?
        /// For a machine's root folder, the files of packages that have changed since the first survey.
        var packageFiles: [PackageFile]?
        /// The file system's metadata, which shows whether the file or folder was touched.
        var trace: Trace?
        /// The label of the server whose data it is.
        package var server: String?
        /// Why its content was not read, or only in part.
        var doubt: String?
        /// Whether the item is judged as one unit, because a program rewrites its files.
        var isWhole = false
        /// Set if the name suggests a cache or a backup outside `data`.
        ///
        /// Only file names are then compared.
        var looksLike: Name?
        var worth = Worth.data
        /// Whether the item is required only from `schema: 4` on, like a file outside the data folders.
        package var isExtra = false

        // These are known only around a change.

        /// The server's own name for each of ``columns``, which stays when the column or its table is renamed.
        var columnIDs: [String]?
        /// The columns that allow no NULL and have no default, so that each insert must fill them.
        var requiredColumns: [String]?
        /// The names of the tables whose queries also find this table's rows, the topmost last.
        var partitionOf: [String]?
        /// The columns whose cells are not compared, since the change has dropped them or moved them to another table.
        var absentColumns: Set<String> = []
        /// The folders of its machine whose paths are in a text file.
        var namedFolders: Set<String>?
        /// For a Secret of Kubernetes, the words of each of its ``parts``.
        var words: [String: SecretWords]?
        /// For a machine's root folder, the version of each Debian package.
        var packages: [String: String]?
        /// The numbers, durations and schedules that cannot be secrets, by the names of their settings.
        var plainValues: [String: String]?
        /// True for a file that has the same content as a file of an installed program.
        var isCopy: Bool?

        package init(_ kind: Kind, _ name: String, in place: String, states: [State] = []) {
            self.kind = kind
            self.name = name
            self.place = place
            self.states = states
        }

        /// How messages and `mayDiffer` name it, such as `db: table payments`.
        package var label: String { "\(place): \(kind.rawValue) \(name)" }

        package var id: String { within.isEmpty ? label : "\(label) in \(within)" }
        var parentID: String? { within.isEmpty ? nil : "\(place): \(within)" }

        /// The id of the folder around a file, unless that is the data folder itself.
        var folderID: String? {
            guard kind.isInFolder, !within.isEmpty, let slash = name.lastIndex(of: "/") else { return nil }
            return "\(place): folder \(name[..<slash]) in \(within)"
        }

        /// Whether it is a server that is read by a command that dumps it.
        var isDumped: Bool { about["owns"] != nil }

        /// Whether it is a unit whose program has exited with status 0, although nobody has stopped it.
        var hasEndedByItself: Bool { about["ended"] != nil }

        var isConfiguration: Bool { name.hasPrefix("/etc/") || name.hasSuffix(".conf") }

        /// The name that it shares with the items of its kind beside it, such as the files of one folder.
        var family: String {
            "\(place): \(kind.rawValue) \(name[..<(name.lastIndex(of: "/") ?? name.startIndex)]) in \(within)"
        }

        /// Whether it is too large for its content to be compared.
        var isOnlyCounted: Bool {
            (count != nil && rows == nil) || (doubt != nil && [.file, .folder, .volume].contains(kind))
        }
    }
}

extension LabSurvey.Item: Codable {
    private enum CodingKeys: CodingKey {
        case place, kind, name, within, facts, states, parts, position, count, about, rows, columns, cells
        case trace, server, doubt, isWhole, looksLike, isExtra, extras, lines, isJSON, packageFiles, worth
        case columnIDs, requiredColumns, partitionOf, namedFolders, words, packages, settings, certificates
        case plainValues, isCopy
    }

    /// The readers leave out what is empty.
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
        extras = try value(.extras)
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
        worth = try value(.worth) ?? .data
        isWhole = try value(.isWhole) ?? false
        isExtra = try value(.isExtra) ?? false
    }
}
