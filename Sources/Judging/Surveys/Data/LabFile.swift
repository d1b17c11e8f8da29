/// A file or a folder of a survey, with its path on its machine and the services that it belongs to.
package struct LabFile: Sendable {
    package let item: LabSurvey.Item
    /// The volume or the outermost surveyed folder that contains the file.
    ///
    /// For `/srv/album/2024/1.jpg`, this is `/srv/album`. It can also be a folder that the manifest lists under `data`.
    package let root: LabSurvey.Item
    package let machine: String
    package let path: String
    /// The names of the services that own the file, such as `gallery on app`.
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

    /// Whether the item itself has content that could be lost.
    ///
    /// This is false for links, empty files, caches and backups. It is also false for an ordinary folder, because each
    /// file in it is a separate item.
    var hasContent: Bool {
        guard item.looksLike == nil else { return false }
        if item.isRewrittenByProgram { return item.trace?.files?.isEmpty != true }
        if item.kind == .file { return item.facts["size", default: "0"] != "0" }
        return item.count != nil || [.database, .repository].contains(item.kind)
    }

    /// Whether the file is data, which only a backup can restore.
    ///
    /// Settings, programs and logins are not data, because the lab's playbooks install them again.
    var isData: Bool {
        let isForSSH = "\(path)/".contains("/.ssh/")
        guard hasContent, item.worth != .none, !isForSSH else { return false }
        let isInVolumeOrDataFolder = !root.isOutsideDataFolders
        if item.server != nil || isInVolumeOrDataFolder { return true }

        // The survey does not hash executables. So a readable file with a size but no hash is a program.
        let isProgram = item.facts["size"] != nil && item.facts["content"] == nil && item.doubt == nil
        return !isProgram
            && !SystemFolders.all.isInstalled(path, directlyIn: item.kind == .file ? root.path : nil)
    }

    /// The paths of the files that a backup of this item must read.
    ///
    /// For a Git repository, the file `HEAD` stands for the whole repository.
    package var members: [String] {
        if item.kind == .repository { return ["\(path)/HEAD"] }
        guard isFolder else { return [path] }
        let files = item.trace?.files ?? [:]
        return files.keys.map { name in "\(path)/\(name)" }
    }

    /// All files, folders and single-file databases of a survey, each with its services.
    static func all(in survey: LabSurvey) -> [LabFile] {
        var files = withoutServices(in: survey)
        let owners = Owners(in: survey)
        for index in files.indices { files[index].services = owners.services(of: files[index]) }
        return files
    }

    private static func withoutServices(in survey: LabSurvey) -> [LabFile] {
        // Only volumes, top folders such as /srv/album, and SQLite databases have a "machine".
        let outermostItems = survey.items.filter { $0.about["machine"] != nil }
        let roots = outermostItems.filter { $0.kind != .database }
        let databases = outermostItems.filter { $0.kind == .database }
        let childrenByRoot = Dictionary(grouping: survey.items.filter(\.kind.isInFolder), by: \.parentID)
        var files: [LabFile] = []
        for root in roots {
            files.append(LabFile(root, in: root))
            files += childrenByRoot[root.id, default: []].map { LabFile($0, in: root) }
        }
        for database in databases {
            files.append(LabFile(database, in: innermostRoot(of: database, among: roots) ?? database))
        }
        return files
    }

    private static func innermostRoot(
        of database: LabSurvey.Item, among roots: [LabSurvey.Item]
    ) -> LabSurvey.Item? {
        let enclosingRoots = roots.filter { root in
            root.about["machine"] == database.about["machine"] && database.path.isAt(root.path)
        }
        return enclosingRoots.max { $0.path.count < $1.path.count }
    }
}

/// Finds the services that own a file.
///
/// A file in a Kubernetes claim belongs to the workloads that mount the claim. Any other file belongs to the containers
/// that mount it. If there are none, it belongs to the units that write in its folder or run as its owner.
private struct Owners {
    /// A folder or a user account that a service uses on a machine.
    private struct Usage {
        let service: String
        let machine: String
        /// The path of the folder, or the name of the user.
        let name: String
    }

    private var workloadsByClaim: [String: [String]] = [:]
    private let mounts: [Usage]
    private let users: [Usage]
    private let writtenFolders: [Usage]

    init(in survey: LabSurvey) {
        mounts = Self.usages("mounts", of: survey.items(.container))
        users = Self.usages("users", of: survey.items(.unit))
        writtenFolders = Self.usages("writes in", of: survey.items(.unit))
        for claim in survey.items(.claim) { workloadsByClaim[claim.name] = claim.list("workloads") }
    }

    private static func usages(_ key: String, of items: [LabSurvey.Item]) -> [Usage] {
        items.flatMap { item in
            item.list(key).map { name in Usage(service: item.service, machine: item.place, name: name) }
        }
    }

    func services(of file: LabFile) -> Set<String> {
        if let claim = file.claim {
            return Set(workloadsByClaim[claim, default: []].map { "\($0) in Kubernetes" })
        }
        let containers = services(withFolderOf: file, among: mounts)
        guard containers.isEmpty else { return containers }
        let writingUnits = services(withFolderOf: file, among: writtenFolders)
        return writingUnits.union(units(runningAsOwnerOf: file))
    }

    private func units(runningAsOwnerOf file: LabFile) -> [String] {
        // The owner has the form `USER:GROUP`.
        let owner = file.item.facts["owner"] ?? file.root.facts["owner"] ?? ""
        let owningUsers = users.filter { user in
            user.machine == file.machine && owner.hasPrefix("\(user.name):")
        }
        return owningUsers.map(\.service)
    }

    /// A folder counts only if it is the file's ``LabFile/root``, or is inside it.
    ///
    /// For example, a container that mounts all of `/var` does not own the files in `/var/lib/shop`.
    private func services(withFolderOf file: LabFile, among folders: [Usage]) -> Set<String> {
        let matches = folders.filter { folder in
            folder.machine == file.machine && file.path.isAt(folder.name) && folder.name.isAt(file.root.path)
        }
        return Set(matches.map(\.service))
    }
}

extension LabSurvey.Item {
    /// For a unit or a container, the name of the service that it belongs to, such as `gallery on app`.
    package var service: String {
        let serviceName = about["project"] ?? name.replacing(".service", with: "")
        return "\(serviceName) on \(place)"
    }

    package var path: String { about["path"] ?? name }

    /// For the volume of a claim, the claim's name as `NAMESPACE/NAME`; otherwise nil.
    var claim: String? {
        name.hasPrefix("of claim ") ? String(name.dropFirst("of claim ".count)) : nil
    }

    /// Returns the list that ``about`` stores under `key`, with one element on each line.
    func list(_ key: String) -> [String] {
        about[key]?.split(separator: "\n").map(String.init) ?? []
    }
}

extension String {
    /// Whether this path is equal to a folder, or is inside that folder.
    package func isAt(_ folder: String) -> Bool {
        self == folder || hasPrefix(folder.hasSuffix("/") ? folder : folder + "/")
    }
}
