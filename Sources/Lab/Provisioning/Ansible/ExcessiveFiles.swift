import Basics
import Foundation
import StrictYAML

/// The YAML files of a repository's copy that are past the ``YAMLLimits``, and that Ansible therefore does not get.
///
/// Ansible has no such limits, and only it knows which files it reads. So each of them is replaced by a syntax error: Ansible
/// then fails at once if it needs the file, and a file that it never reads is no obstacle.
struct ExcessiveFiles {
    private(set) var errors: [YAMLError] = []

    /// Neither YAML, JSON nor INI.
    private static let unreadable = "[:\n"

    init(withholdingIn folder: String) throws {
        for path in try FileManager.default.subpathsOfDirectory(atPath: folder).sorted() {
            let file = "\(folder)/\(path)"
            guard Self.mayBeYAML(file), let excess = (try? TextFile(file, name: path))?.yamlExcess else {
                continue
            }
            errors.append(excess)
            try Data(Self.unreadable.utf8).write(to: URL(filePath: file), options: .atomic)
        }
    }

    /// Whether it is a regular file with one of Ansible's endings, or has no ending and is no program.
    private static func mayBeYAML(_ file: String) -> Bool {
        var status = stat()
        guard lstat(file, &status) == 0, status.st_mode & S_IFMT == S_IFREG else { return false }
        let endings = file.fileName.components(separatedBy: ".").dropFirst()
        return endings.isEmpty
            ? status.st_mode & S_IXUSR == 0 : !Set(endings).isDisjoint(with: ["yml", "yaml", "json"])
    }
}
