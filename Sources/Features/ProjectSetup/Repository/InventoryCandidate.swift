import DrillManifest
import Foundation
import Provisioning
import Runbooks

/// A file or folder that may be production's inventory.
///
/// The likeliest candidate sorts first.
struct InventoryCandidate: Comparable {
    enum Kind: Comparable {
        case written
        /// An inventory script, or the settings of a plugin that queries a cloud.
        case dynamic
        /// An example that is meant to be copied and filled in.
        case sample
    }

    let path: String
    let kind: Kind
    /// The `ansible.cfg` that names it.
    private(set) var namedBy: String?
    /// How many levels above the current folder the search had to go to find it.
    let distance: Int

    /// The inventories that an `ansible.cfg` names, if they are in the repository.
    static func named(by configuration: String, in tree: WorkingTree, from place: String) -> [Self] {
        entries(of: configuration, in: tree).compactMap(\.path).map {
            Self($0, namedBy: configuration, from: place)
        }
    }

    /// Each inventory as an `ansible.cfg` spells it, with its path if the repository has it.
    static func entries(of configuration: String, in tree: WorkingTree) -> [(written: String, path: String?)]
    {
        let settings = AnsibleConfiguration(configuration, in: tree.folder)
        return ((settings["inventory"] ?? settings["hostfile"])?.split(separator: ",") ?? []).map { entry in
            let written = entry.trimmingCharacters(in: CharacterSet(charactersIn: " \"'"))
            guard !written.hasPrefix("/"),
                let path = WorkingTree.resolve("\(configuration.parent)/\(written)", in: tree.folder),
                !path.isEmpty, FileManager.default.fileExists(atPath: "\(tree.folder)/\(path)")
            else { return (written, nil) }
            return (written, path)
        }
    }

    private init(_ path: String, namedBy: String?, isDynamic: Bool = false, from place: String) {
        self.path = path
        self.namedBy = namedBy
        let isSample = path.relative(to: place).lowercased().contains(/sample|example|template|\.dist$/)
        kind = isSample ? .sample : isDynamic ? .dynamic : .written
        distance = place.upwards.prefix { !(namedBy ?? path).isInside($0) }.count
    }

    /// Nil unless the file looks like an inventory, by its name or by its text.
    init?(_ path: String, from place: String, text read: (String) -> String) {
        // This cheap check rejects most files of a large repository before the slow patterns run.
        guard
            path.has(anyOf: ["hosts", "inventor"])
                || read(path).has(anyOf: ["ansible_", "all:", ":children]", ":vars]"])
        else { return nil }
        let name = path.fileName
        let hasItsName = Self.isUsual(name) || "/\(path)".contains(/\/inventor(y|ies)\//)
        let hasItsEnding = name.wholeMatch(of: /[^.]+(\.(ini|ya?ml|json))?/) != nil
        guard hasItsName || hasItsEnding, !name.hasPrefix("."),
            !name.contains(/\.(md|j2|cfg|bak|retry|tf|tpl|tftpl)$|~$/)
        else { return nil }
        let text = read(path)
        let isYAML = name.contains(/\.(ya?ml|json)/)
        let hasHosts =
            isYAML
            ? text.has(anyOf: ["hosts:", "\"hosts\"", "ansible_host"])
            : !text.hasPrefix("#!") && !text.isEmpty
        // Ansible calls an inventory script with --list, and expects the hosts' variables in `_meta`.
        let isScript = text.hasPrefix("#!") && text.has(anyOf: ["--list", "_meta"])
        let isDynamic = hasItsName && (isScript || "\n\(text)".contains("\nplugin:"))
        let marks =
            isYAML
            ? ["\nall:", " ansible_host:", "\"ansible_host\""]
            : [
                " ansible_host=", "\tansible_host=", " ansible_ssh_host=", "\nansible_user=", ":children]",
                ":vars]",
            ]
        guard isDynamic || (hasHosts && (hasItsName || marks.contains(where: "\n\(text)".contains))) else {
            return nil
        }
        self.init(path, namedBy: nil, isDynamic: isDynamic, from: place)
    }

    /// Whether inventories often have such a name.
    static func isUsual(_ name: String) -> Bool { name.contains(/(^|[._-])(hosts|inventory)($|[._-])/) }

    /// The path with remarks for the user, such as `hosts.ini (a sample; named by ansible.cfg)`.
    func label(objection: String? = nil) -> String {
        let remarks = [
            kind == .sample ? "a sample" : kind == .dynamic ? "dynamic" : nil,
            namedBy.map { "named by \($0)" },
            objection,
        ].compactMap(\.self)
        return remarks.isEmpty ? path : "\(path) (\(remarks.joined(separator: "; ")))"
    }

    static func < (one: Self, other: Self) -> Bool { one.rank < other.rank }

    private var rank: (Int, Kind, Int, Int, Int, String) {
        let stage = path.contains("prod") ? 0 : path.contains(/stag|dev|test|vagrant/) ? 2 : 1
        return (distance, kind, namedBy?.depth ?? .max, stage, path.depth, path)
    }
}
