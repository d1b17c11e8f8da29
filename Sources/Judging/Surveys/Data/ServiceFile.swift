/// A file or a folder with data, which its services must be able to use.
package struct ServiceFile: Encodable, Sendable {
    package let machine: String
    let path: String
    /// The outermost folder or the Kubernetes claim that holds the file, such as `/srv/album` or `claim shop/uploads`.
    ///
    /// Messages group the files by this name.
    let top: String
    let services: Set<String>
    /// Whether the services must be able to write to this path.
    ///
    /// This is true for folders, databases, and files open for writing. Other files, such as keys, may be read-only.
    let isWritten: Bool

    /// Returns a lab's data files and data folders.
    ///
    /// - Parameter installed: The paths of the files that Ansible has installed. They do not count as data.
    package static func all(in survey: LabSurvey, besides installed: Set<String>) -> [ServiceFile] {
        let files = LabFile.all(in: survey)
        func isData(_ file: LabFile) -> Bool { file.isData && !installed.contains(file.path) }
        let foldersWithData = Set(files.filter(isData).map(\.parentLocation))
        let foldersWithAnything = Set(files.map(\.parentLocation))

        /// Whether a folder holds data files, or may get some later.
        func isDataFolder(_ folder: LabFile) -> Bool {
            let isCacheOrBackup = folder.item.looksLike != nil
            guard folder.isFolder, !isCacheOrBackup else { return false }
            if foldersWithData.contains(folder.ownLocation) { return true }
            // An empty folder may be meant for data, unless it is in /etc.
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
    fileprivate var ownLocation: String { "\(machine):\(path)" }

    fileprivate var parentLocation: String {
        let folderEnd = path.lastIndex(of: "/") ?? path.startIndex
        return "\(machine):\(path[..<folderEnd])"
    }
}
