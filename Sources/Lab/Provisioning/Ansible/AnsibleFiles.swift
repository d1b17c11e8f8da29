package import DrillManifest
import Runbooks
import StrictYAML

/// Finds what is wrong with the text of the files that Ansible reads.
///
/// Ansible itself blames the inventory or playbook for a mistake in any file, and reads a no-break space as a letter.
package struct AnsibleFiles {
    package let folder: String
    /// All files below the folder, as far as they are known.
    package let paths: [String]

    package init(folder: String, paths: [String] = []) {
        self.folder = folder
        self.paths = paths
    }

    /// The first mistake of each of some files, with its line.
    package func mistakes(in files: [String]) -> [String] {
        files.distinct.compactMap { path in
            guard let file = read(path), !file.apparentText.hasPrefix("#!") else { return nil }
            let hasNoEnding = !path.fileName.has(".")
            let isYAML =
                path.fileName.contains(/\.(ya?ml|json)(\.|$)/) || hasNoEnding && Self.isVariables(path)
            let isINI = !Self.isVariables(path)
            return (isYAML ? file.yamlMistake : isINI ? file.iniMistake : nil)?.description
        }
    }

    /// The first mistake in a file under `vars`, which must also be a mapping.
    package func mistake(inValues path: String) -> String? {
        guard let file = read(path), !file.apparentText.hasPrefix("$ANSIBLE_VAULT;") else { return nil }
        if let mistake = file.yamlMistake { return mistake.description }
        guard let values = try? YAMLNode(parsing: file.text(), file: path, isForeign: true), !values.isMapping
        else {
            return nil
        }
        let fix = "write a line `NAME: VALUE` for each, or take the file out of `vars`"
        return values.error("this file has no variables; \(fix)").description
    }

    /// The files of `group_vars` and `host_vars` that Ansible reads for a playbook or an inventory.
    package func variables(beside path: String) -> [String] {
        let prefix = path.parent.isEmpty ? "" : path.parent + "/"
        return paths.filter { $0.isInside(prefix + "group_vars") || $0.isInside(prefix + "host_vars") }
    }

    /// Rewrites an error of `ansible-inventory` to name the file that has the mistake, instead of the inventory.
    package func cause(of error: DrillError, among files: [String], configuration: String?) -> DrillError {
        if let configuration, error.lastSeen?.contains(/config(uration)? file|configparser/) == true {
            return mistakes(in: [configuration]).first.map { DrillError($0) }
                ?? DrillError("Ansible cannot read \(configuration)", lastSeen: error.lastSeen)
        }
        return mistakes(in: files + [configuration].compactMap(\.self)).first.map { DrillError($0) } ?? error
    }

    private func read(_ path: String) -> TextFile? {
        guard !path.hasPrefix("/"), let real = WorkingTree.resolve(path, in: folder) else { return nil }
        return try? TextFile("\(folder)/\(real)", name: path)
    }

    private static func isVariables(_ path: String) -> Bool {
        "/\(path)".has(anyOf: ["/group_vars/", "/host_vars/"])
    }
}

extension AnsibleFiles {
    package init(of tree: WorkingTree) { self.init(folder: tree.folder, paths: tree.paths) }
}
