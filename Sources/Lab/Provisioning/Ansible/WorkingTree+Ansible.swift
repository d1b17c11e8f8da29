package import DrillManifest
import Runbooks

extension WorkingTree {
    /// This tree without the large top-level folders that contain neither Ansible files nor any of the `needed` files.
    ///
    /// Ansible reads a copy, and copying the sources of many apps would take most of the time of `init`.
    package func withoutUnrelatedFolders(besides needed: [String]) -> WorkingTree {
        let signs = ["ansible", "tasks/", "vars/", "plugins/", "inventor"]
        let needed = Set(needed)
        let folders: [Substring: [String]] = Dictionary(grouping: paths) { path in path.prefix { $0 != "/" } }
        let related: [[String]] = folders.values.filter { files in
            files.count <= 500 || files.contains { needed.contains($0) || $0.has(anyOf: signs) }
        }
        return keeping(Array(related.joined())).forReading
    }
}
