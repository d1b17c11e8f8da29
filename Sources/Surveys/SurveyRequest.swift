import Foundation

/// A request to survey one place, with the command that runs the readers there.
package struct SurveyRequest: Encodable, Sendable {
    /// A function in `Sources/Python/survey` that asks one real program.
    package enum Reader: String, Encodable, Sendable {
        case units, cron, ports, containers, firewall, kubernetes, vault, postgres, mariadb, redis, etcd
        case programs, folders, claims, sqlite, files, traces
    }

    /// A program that a manifest's `baseline` dumps, as an entry of `programs.toml` does.
    package struct Program: Encodable, Sendable {
        let name: String, run: String
        let process: [String], folders: [String], ignore: [String]

        package init(name: String, run: String, process: [String], folders: [String], ignore: [String]) {
            self.name = name
            self.run = run
            self.process = process
            self.folders = folders
            self.ignore = ignore
        }
    }

    /// The details that a reader needs about an item that another reading has found.
    private struct Known: Encodable {
        let place: String, kind: LabSurvey.Kind, name: String, within: String
        let about: [String: String], isExtra: Bool, isWhole: Bool

        init(_ item: LabSurvey.Item) {
            place = item.place
            kind = item.kind
            name = item.name
            within = item.within
            about = item.about
            isExtra = item.isExtra
            isWhole = item.isWhole
        }
    }

    package var place: String
    package var readers: [Reader]
    /// How long they may take together.
    package var seconds: Int
    /// The data folders that the manifest names.
    package var folders: [String] = []
    /// The folders of the manifest's tools, which count as the files of packages.
    package var installed: [String] = []
    /// The ``LabSurvey/Item/about`` of each claim, by its name.
    package var claims: [String: [String: String]] = [:]
    /// Vault's address, if no variable has it.
    package var vault: String?
    package var programs: [Program] = []
    /// The host names for which a port is asked for a certificate, by its number.
    package var sites: [String: [String]] = [:]
    /// Whether to read what only the comparison around a change needs.
    package var isForChange = false
    /// The files that tasks have installed; a folder whose files are too many to be named leaves them out.
    package var settings: Set<String> = []
    private var servers: [Known] = []
    private var earlier: [Known]?

    /// - Parameter first: The lab's first survey, so that a later one reads the same things in the same way.
    package init(_ readers: [Reader], in place: String, seconds: Int, after first: LabSurvey? = nil) {
        self.readers = readers
        self.place = place
        self.seconds = seconds
        let readsFiles = !Set(readers).isDisjoint(with: [.folders, .claims, .sqlite, .files, .traces])
        let others = Set(first?.items(.machine).map(\.place) ?? []).subtracting([place])
        earlier = first?.items.filter { item in
            item.trace == nil
                ? [.server, .claim, .firewall].contains(item.kind) || item.certificates != nil
                    || item.kind == .secret && !item.isExtra
                : readsFiles && !item.about.isEmpty && !others.contains(item.place)
        }.map(Known.init)
    }

    /// Tells the readers of files what the other readers have found on this machine.
    package mutating func add(_ found: LabSurvey) { servers = found.items(.server).map(Known.init) }

    /// The command that takes ``input()``, and prints a ``LabSurvey`` as JSON.
    package static let command = ["python3", "-IS", "-c", text(PackageResources.start_py)]

    /// The readers' sources, by the names of their modules.
    package static let modules = [
        "survey": PackageResources.survey_py, "place": PackageResources.place_py,
        "processes": PackageResources.processes_py, "configuration": PackageResources.configuration_py,
        "rows": PackageResources.rows_py, "system": PackageResources.system_py,
        "firewall": PackageResources.firewall_py, "kubernetes": PackageResources.kubernetes_py,
        "vault": PackageResources.vault_py, "postgres": PackageResources.postgres_py,
        "mariadb": PackageResources.mariadb_py, "sqlite": PackageResources.sqlite_py,
        "redis": PackageResources.redis_py, "etcd": PackageResources.etcd_py,
        "roots": PackageResources.roots_py, "lasting": PackageResources.lasting_py,
        "folders": PackageResources.folders_py, "files": PackageResources.files_py,
        "repositories": PackageResources.repositories_py, "rewritten": PackageResources.rewritten_py,
        "dumps": PackageResources.dumps_py, "programs.toml": PackageResources.programs_toml,
        "manifests": PackageResources.manifests_py, "texts": PackageResources.texts_py,
        "accounts": PackageResources.accounts_py, "packages": PackageResources.packages_py,
        "resident": PackageResources.resident_py, "layers": PackageResources.layers_py,
        "memory": PackageResources.memory_py, "certificates": PackageResources.certificates_py,
        "tls": PackageResources.tls_py, "archiving": PackageResources.archiving_py,
        "large_tables": PackageResources.large_tables_py, "layouts": PackageResources.layouts_py,
        "layouts.toml": PackageResources.layouts_toml, "conversions": PackageResources.conversions_py,
        "copies": PackageResources.copies_py, "plain_values": PackageResources.plain_values_py,
    ].mapValues(text)

    /// The standard input of ``command``.
    package func input() throws -> String {
        try Self.line(of: self) + Self.sources.get()
    }

    private static let sources = Result { try line(of: modules, formatting: .sortedKeys) }

    private static func line(of value: some Encodable, formatting: JSONEncoder.OutputFormatting = []) throws
        -> String
    {
        let encoder = JSONEncoder()
        encoder.outputFormatting = formatting
        return String(decoding: try encoder.encode(value), as: UTF8.self) + "\n"
    }

    private static func text(_ bytes: [UInt8]) -> String { String(decoding: bytes, as: UTF8.self) }
}
