import DrillManifest
import Provisioning
import Runbooks

/// The inventory that `drillctl init` takes for production's, and why it took no other.
struct InventoryChoice {
    let inventory: InventoryCopy
    /// Whether the inventory is only a sample, which the user has not confirmed.
    let isSample: Bool
    private(set) var choices: [String] = []
    private(set) var notes: [String] = []

    /// Reads the named inventory, or else the likeliest one that has hosts besides localhost.
    init(named: String?, among contents: RepositoryContents, in tree: WorkingTree) async throws {
        let candidates = contents.inventories
        var failures: [(path: String, error: DrillError)] = []
        var read: [InventoryCopy] = []
        for path in named.map({ [$0] }) ?? candidates.prefix(5).map(\.path) {
            do {
                let configuration = contents.project(of: path).configuration
                read.append(try await InventoryCopy(of: path, configuration: configuration, in: tree))
                if read.last?.production.isLocal == false { break }
            } catch let error as DrillError {
                failures.append((path, error))
            }
        }
        guard let taken = read.first(where: { !$0.production.isLocal }) ?? read.first else {
            throw Self.error(after: failures.first, contents, tree)
        }
        inventory = taken
        notes = failures.map { "\($0.error.what); \($0.path) was skipped" }
        guard named == nil, let own = candidates.first(where: { $0.path == taken.path }) else {
            isSample = false
            choices = ["inventory: \(taken.path) (--inventory)"]
            return
        }
        isSample = own.kind == .sample
        let others = candidates.filter { $0 != own && $0.distance <= own.distance }.map { other in
            let isLocal = read.contains { $0.path == other.path && $0.production.isLocal }
            let isBroken = failures.contains { $0.path == other.path }
            return other.label(objection: isLocal ? "has only localhost" : isBroken ? "cannot be read" : nil)
        }
        choices =
            ["inventory: \(own.label())"]
            + (others.isEmpty ? [] : ["  or, with --inventory: \(others.inWords)"])
        if let configuration = contents.project(of: taken.path).configuration {
            notes += Self.absent(from: configuration, in: tree)
        }
    }

    private static func absent(from configuration: String, in tree: WorkingTree) -> [String] {
        InventoryCandidate.entries(of: configuration, in: tree).filter { $0.path == nil }.map {
            "\(configuration) names the inventory \($0.written), which is not in the repository"
        }
    }

    private static func error(
        after failure: (path: String, error: DrillError)?, _ contents: RepositoryContents, _ tree: WorkingTree
    ) -> DrillError {
        guard let (path, error) = failure else {
            let hostless = contents.namedLikeInventories.map { "\($0) seems to list no host" }
            let seen = contents.configurations.flatMap { absent(from: $0, in: tree) } + hostless
            return DrillError(
                "no Ansible inventory was found in \(tree.folder)",
                lastSeen: seen.isEmpty ? nil : seen.inWords,
                next: "name it with --inventory")
        }
        let others = contents.inventories.filter { $0.path != path }.map { $0.label() }
        let another =
            "name another inventory with --inventory" + (others.isEmpty ? "" : " (found: \(others.inWords))")
        let text =
            "\n"
            + InventorySource(path, in: tree.folder).files(in: tree).map(contents.text).joined(
                separator: "\n")
        guard text.has(anyOf: ["\n#!", "\nplugin:"]) else {
            return DrillError(error.what, lastSeen: error.lastSeen, next: "correct that file, or \(another)")
        }
        return DrillError(
            "\(error.what) without a network and without your home folder", lastSeen: error.lastSeen,
            next: "save what `ansible-inventory --list --yaml` prints and name that file, or \(another)")
    }
}
