import DrillComponents
import DrillManifest
import Foundation
import Runbooks

/// A file or folder that may be production's inventory.
///
/// The likelier one is the lesser.
struct InventoryCandidate: Comparable {
    enum Kind: Comparable {
        case written
        /// A program, or the settings of a plugin that asks a cloud.
        case dynamic
        /// One that is there to be copied and filled in.
        case sample
    }

    let path: String
    let kind: Kind
    /// The `ansible.cfg` that names it.
    private(set) var namedBy: String?
    /// How many folders up from the current one it is found.
    let distance: Int

    /// The inventories that an `ansible.cfg` names, if they are in the repository.
    static func named(by configuration: String, in tree: WorkingTree, from place: String) -> [Self] {
        let settings = AnsibleConfiguration(configuration, in: tree.folder)
        return ((settings["inventory"] ?? settings["hostfile"])?.split(separator: ",") ?? [])
            .map { $0.trimmingCharacters(in: CharacterSet(charactersIn: " \"'")) }.filter {
                !$0.hasPrefix("/")
            }
            .compactMap { WorkingTree.resolve("\(configuration.parent)/\($0)", in: tree.folder) }
            .filter { !$0.isEmpty && FileManager.default.fileExists(atPath: "\(tree.folder)/\($0)") }
            .map { Self($0, namedBy: configuration, from: place) }
    }

    private init(_ path: String, namedBy: String?, isDynamic: Bool = false, from place: String) {
        (self.path, self.namedBy) = (path, namedBy)
        let isSample = path.relative(to: place).lowercased().contains(/sample|example|template|\.dist$/)
        kind = isSample ? .sample : isDynamic ? .dynamic : .written
        distance = place.upwards.prefix { !(namedBy ?? path).isInside($0) }.count
    }

    /// Nil unless a file has the name of an inventory, or the text of one.
    init?(_ path: String, from place: String, text read: (String) -> String) {
        // Most files of a large repository end here, before the slow patterns.
        guard
            path.has(anyOf: ["hosts", "inventor"])
                || read(path).has(anyOf: ["ansible_", "all:", ":children]", ":vars]"])
        else { return nil }
        let name = path.fileName
        let hasItsName =
            name.contains(/(^|[._-])(hosts|inventory)($|[._-])/) || "/\(path)".contains(/\/inventor(y|ies)\//)
        let hasItsEnding = name.wholeMatch(of: /[^.]+(\.(ini|ya?ml))?/) != nil
        guard hasItsName || hasItsEnding, !name.hasPrefix("."),
            !name.contains(/\.(md|j2|cfg|bak|retry|tf|tpl|tftpl)$|~$/)
        else { return nil }
        let text = read(path)
        let isYAML = name.contains(/\.ya?ml/)
        let hasHosts = isYAML ? text.contains("hosts:") : !text.hasPrefix("#!") && !text.isEmpty
        let isDynamic = hasItsName && (text.hasPrefix("#!") || "\n\(text)".contains("\nplugin:"))
        let marks =
            isYAML
            ? ["\nall:", " ansible_host:"]
            : [" ansible_host=", " ansible_ssh_host=", "\nansible_user=", ":children]", ":vars]"]
        guard isDynamic || (hasHosts && (hasItsName || marks.contains(where: "\n\(text)".contains))) else {
            return nil
        }
        self.init(path, namedBy: nil, isDynamic: isDynamic, from: place)
    }

    /// The path, with what speaks against it.
    var label: String { path + (kind == .sample ? " (a sample)" : kind == .dynamic ? " (dynamic)" : "") }

    static func < (one: Self, other: Self) -> Bool { one.rank < other.rank }

    private var rank: (Int, Kind, Int, Int, Int, String) {
        let stage = path.contains("prod") ? 0 : path.contains(/stag|dev|test|vagrant/) ? 2 : 1
        return (distance, kind, namedBy?.depth ?? .max, stage, path.depth, path)
    }
}
