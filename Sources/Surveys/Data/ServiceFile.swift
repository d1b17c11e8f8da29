/// A file or a folder with data, which its services must be able to use.
package struct ServiceFile: Encodable, Sendable {
    package let machine: String
    let path: String
    /// The name under which messages group this file with others, such as `/srv/album` or `claim shop/uploads`.
    let top: String
    let services: Set<String>
    /// Whether the services must be able to write to this path.
    ///
    /// That is true for a folder, a database, and a file that a process has open for writing. Any other file, such as a
    /// key, may become read-only without harm.
    let isWritten: Bool

    /// Returns a lab's data files, the folders that directly contain them, and the empty folders outside `/etc`.
    ///
    /// - Parameter installed: The files that Ansible tasks have installed. They are settings and programs, and not data.
    package static func all(in survey: LabSurvey, besides installed: Set<String>) -> [ServiceFile] {
        let files = LabFile.all(in: survey)
        func isData(_ file: LabFile) -> Bool { file.isData && !installed.contains(file.path) }
        let foldersWithData = Set(files.filter(isData).map(\.parentLocation))
        let foldersWithAnything = Set(files.map(\.parentLocation))

        /// Whether a folder directly contains data, or is empty and outside `/etc`, so that it may be meant for data.
        func isDataFolder(_ folder: LabFile) -> Bool {
            let isCacheOrBackup = folder.item.looksLike != nil
            guard folder.isFolder, !isCacheOrBackup else { return false }
            if foldersWithData.contains(folder.ownLocation) { return true }
            let isEmpty = !foldersWithAnything.contains(folder.ownLocation) && !folder.hasContent
            return isEmpty && !folder.path.isAt("/etc")
        }
        let needed = files.filter { file in isData(file) || isDataFolder(file) }
        return needed.map(serviceFile)
    }

    private static func serviceFile(for file: LabFile) -> ServiceFile {
        let claimOrTopFolder = file.claim.map { "claim \($0)" } ?? file.root.path
        let isFolderOrDatabase = file.item.kind != .file
        let isOpenForWriting = file.item.trace?.isOpen == true
        return ServiceFile(
            machine: file.machine, path: file.path, top: claimOrTopFolder, services: file.services,
            isWritten: isFolderOrDatabase || isOpenForWriting)
    }
}

extension LabFile {
    /// The machine and the path, such as `app:/srv/album/1.jpg`.
    fileprivate var ownLocation: String { "\(machine):\(path)" }

    /// The machine and the path of the folder that contains this file, such as `app:/srv/album`.
    fileprivate var parentLocation: String {
        let folderEnd = path.lastIndex(of: "/") ?? path.startIndex
        return "\(machine):\(path[..<folderEnd])"
    }
}
