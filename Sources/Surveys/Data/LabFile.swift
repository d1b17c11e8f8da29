/// A file or a folder of a survey, with its path on its machine and the services that it belongs to.
package struct LabFile: Sendable {
    package let item: LabSurvey.Item
    /// The volume, claim or top folder that it is in.
    package let root: LabSurvey.Item
    package let machine: String, path: String
    /// As ``LabSurvey/Item/service`` names them.
    package fileprivate(set) var services: Set<String> = []

    init(_ item: LabSurvey.Item, in root: LabSurvey.Item) {
        self.item = item
        self.root = root
        machine = root.about["machine"] ?? root.place
        path = item.path.hasPrefix("/") ? item.path : "\(root.path)/\(item.path)"
    }

    package var claim: String? { root.claim }
    package var server: String? { item.server }
    package var isFolder: Bool { ![.file, .database].contains(item.kind) }

    /// Whether it has content of its own, unlike a plain folder, a link or a cache.
    var hasContent: Bool {
        guard item.looksLike == nil, !(item.isWhole && item.trace?.files?.isEmpty == true) else {
            return false
        }
        guard item.kind == .file, !item.isWhole else {
            return item.isWhole || item.count != nil || [.database, .repository].contains(item.kind)
        }
        return item.facts["size", default: "0"] != "0"
    }

    /// Whether only a backup can bring it back.
    ///
    /// The plays bring settings, programs and logins.
    var isData: Bool {
        guard hasContent, item.worth != .none, !"\(path)/".contains("/.ssh/") else { return false }
        let isProgram = item.facts["size"] != nil && item.facts["content"] == nil && item.doubt == nil
        let isOfSystem =
            ["/", "/var/lib"].contains(root.path) && item.kind == .file
            || ["/boot", "/etc", "/root", "/usr"].contains(where: path.isAt)
        return item.server != nil || !root.isExtra || !(isProgram || isOfSystem)
    }

    /// The plain files that a copy of it must read.
    package var members: [String] {
        if item.kind == .repository { return ["\(path)/HEAD"] }
        return isFolder ? (item.trace?.files ?? [:]).keys.map { "\(path)/\($0)" } : [path]
    }

    /// All files, folders and single-file databases of a survey, each with its services.
    static func all(in survey: LabSurvey) -> [LabFile] {
        let located = survey.items.filter { $0.about["machine"] != nil }
        let roots = located.filter { $0.kind != .database }
        let children = Dictionary(grouping: survey.items.filter(\.kind.isInFolder), by: \.parentID)
        var files = roots.flatMap { root in
            ([root] + children[root.id, default: []]).map { LabFile($0, in: root) }
        }
        for database in located where database.kind == .database {
            let around = roots.filter {
                $0.about["machine"] == database.about["machine"] && database.path.isAt($0.path)
            }
            files.append(LabFile(database, in: around.max { $0.path.count < $1.path.count } ?? database))
        }
        let owners = Owners(in: survey)
        for index in files.indices { files[index].services = owners.services(of: files[index]) }
        return files
    }
}

/// Finds the services that own a file.
///
/// The workloads with its claim come first, then containers that mount it, then units.
private struct Owners {
    private typealias Sign = (machine: String, value: String, service: String)

    private let workloads: [String: [String]]
    private let mounts: [Sign], users: [Sign], writtenFolders: [Sign]

    init(in survey: LabSurvey) {
        func signs(_ key: String, of kind: LabSurvey.Kind) -> [Sign] {
            survey.items(kind).flatMap { item in item.list(key).map { (item.place, $0, item.service) } }
        }
        workloads = Dictionary(survey.items(.claim).map { ($0.name, $0.list("workloads")) }) { $1 }
        mounts = signs("mounts", of: .container)
        users = signs("users", of: .unit)
        writtenFolders = signs("writes in", of: .unit)
    }

    func services(of file: LabFile) -> Set<String> {
        if let claim = file.claim { return Set(workloads[claim, default: []].map { "\($0) in Kubernetes" }) }
        func services(_ signs: [Sign], _ fits: (String) -> Bool) -> Set<String> {
            Set(signs.filter { $0.machine == file.machine && fits($0.value) }.map(\.service))
        }
        // A container that mounts all of /var does not own what is in there.
        let isAround = { (folder: String) in file.path.isAt(folder) && folder.isAt(file.root.path) }
        let ofContainers = services(mounts, isAround)
        guard ofContainers.isEmpty else { return ofContainers }
        let owner = file.item.facts["owner"] ?? file.root.facts["owner"] ?? ""
        return services(users) { owner.hasPrefix("\($0):") }.union(services(writtenFolders, isAround))
    }
}

extension LabSurvey.Item {
    /// The service that a unit or a container is, or is a part of, such as `gallery on app`.
    package var service: String { "\(about["project"] ?? name.replacing(".service", with: "")) on \(place)" }

    package var path: String { about["path"] ?? name }

    /// `NAMESPACE/NAME` if it is the volume of a claim.
    var claim: String? { name.hasPrefix("of claim ") ? String(name.dropFirst("of claim ".count)) : nil }

    func list(_ key: String) -> [String] {
        about[key]?.split(separator: "\n").map(String.init) ?? []
    }
}

extension String {
    /// Whether this path is that of a folder, or of something in it.
    package func isAt(_ folder: String) -> Bool { self == folder || hasPrefix(folder + "/") }
}
