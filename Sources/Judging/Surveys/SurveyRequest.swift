import EmbeddedPython
import Foundation

/// A request to survey one part of the lab, such as a machine.
///
/// It is sent as JSON to a Python program, which reads the services and the data there.
package struct SurveyRequest: Encodable, Sendable {
    /// A Python function in `Sources/Python/survey` that reads one program or one part of a machine.
    package enum Reader: String, Encodable, Sendable {
        case units, cron, ports, containers, firewall, kubernetes, vault, postgres, mariadb, redis, etcd
        case programs, folders, claims, sqlite, files, mounts, traces, pods, logins, leaks, leaksInCluster
    }

    /// A program whose data is dumped by a `baseline` command of the manifest.
    ///
    /// It has the same fields as an entry of `programs.toml`.
    package struct Program: Encodable, Sendable {
        let name: String
        let run: String
        let process: [String]
        let folders: [String]
        let ignore: [String]

        /// Describes a program whose data a command can dump.
        ///
        /// - Parameters:
        ///   - run: The command that prints the program's data.
        ///   - process: The names of the program's processes.
        ///   - folders: The folders in which the program keeps that data.
        ///   - ignore: Regular expressions for text that is removed from the command's output before it is compared.
        package init(name: String, run: String, process: [String], folders: [String], ignore: [String]) {
            self.name = name
            self.run = run
            self.process = process
            self.folders = folders
            self.ignore = ignore
        }
    }

    private struct KnownItem: Encodable {
        let place: String
        let kind: LabSurvey.Kind
        let name: String
        let within: String
        let about: [String: String]
        let isPeripheral: Bool
        let isWhole: Bool

        init(_ item: LabSurvey.Item) {
            place = item.place
            kind = item.kind
            name = item.name
            within = item.within
            about = item.about
            isPeripheral = item.isPeripheral
            isWhole = item.isWhole
        }
    }

    package var place: String
    package var readers: [Reader]
    /// The timeout for all readers together.
    package var seconds: Int
    /// The data folders that the manifest names.
    package var folders: [String] = []
    /// The folders that the lab itself has installed, such as `/opt/NAME` for a tool that the manifest lists.
    ///
    /// The survey does not treat the files in them as the user's data.
    package var installed: [String] = []
    /// The details of each PersistentVolumeClaim, such as its volume, by claim name.
    package var claims: [String: [String: String]] = [:]
    /// The address of Vault, which is used if no environment variable contains one.
    package var vault: String?
    package var programs: [Program] = []
    /// For each port number, the host names whose certificates are requested from that port.
    package var sites: [String: [String]] = [:]
    /// Whether to read the extra details that `drillctl apply` needs.
    package var isForChange = false
    /// The paths of the files that Ansible has installed.
    ///
    /// A very large folder is compared only by its file count and checksums. These files are left out of both, because
    /// they are settings and not data.
    package var settings: Set<String> = []
    /// The secrets to search for, by their names.
    package var secrets: [String: String] = [:]
    private var servers: [KnownItem] = []
    private var earlier: [KnownItem]?
    /// The mounts of data in the first survey, at whose paths a program may still look for that data.
    private var earlierMounts: Set<ContainerView.Mount>?

    /// Creates a request that runs some readers in one place, such as a machine.
    ///
    /// - Parameter first: The lab's first survey, if this request is for a later one. The readers then read the same
    ///   things in the same way as they did in the first survey.
    package init(_ readers: [Reader], in place: String, seconds: Int, after first: LabSurvey? = nil) {
        self.readers = readers
        self.place = place
        self.seconds = seconds
        if let first { earlier = itemsToReadAgain(from: first).map(KnownItem.init) }
        if readers.contains(.mounts), let views = first?.views {
            earlierMounts = Set(views.values.flatMap(\.mountsOfData))
        }
    }

    private func itemsToReadAgain(from first: LabSurvey) -> [LabSurvey.Item] {
        let readsFiles = !Set(readers).isDisjoint(with: [.folders, .claims, .sqlite, .files, .traces])
        let otherMachines = Set(first.items(.machine).map(\.place)).subtracting([place])
        return first.items.filter { item in
            guard item.hasFileMetadata else { return Self.isNeededByEveryRequest(item) }
            let hasDetails = !item.about.isEmpty
            return readsFiles && hasDetails && !otherMachines.contains(item.place)
        }
    }

    private static func isNeededByEveryRequest(_ item: LabSurvey.Item) -> Bool {
        let isPortWithTLS = item.certificates != nil
        // Both Vault and Kubernetes have secrets, but only those of Kubernetes are peripheral.
        let isSecretOfVault = item.kind == .secret && !item.isPeripheral
        return [.server, .claim, .firewall].contains(item.kind) || isPortWithTLS || isSecretOfVault
    }

    /// Tells this request which servers run on its machine, so that the survey can tell which files belong to a server.
    ///
    /// - Parameter found: The result of an earlier request that has read the machine's servers.
    package mutating func add(_ found: LabSurvey) { servers = found.items(.server).map(KnownItem.init) }

    /// The command that reads ``input()`` from its standard input, and prints a ``LabSurvey`` as JSON.
    package static let command = ["python3", "-IS", "-c", Python.Survey.start]

    /// The source code of the readers, by the names of their Python modules.
    package static let modules = Python.Survey.modules
        .merging(["cluster_api": Python.Components.cluster_api]) { own, _ in own }

    /// Returns the standard input for ``command``, which starts the Python program that takes the survey.
    ///
    /// The input has two lines of JSON: this request, and the source code of the program's modules.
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
}
