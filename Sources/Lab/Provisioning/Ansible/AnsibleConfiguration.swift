import Boundary
import DrillManifest
import Foundation

/// A profile's `ansible.cfg`, and the environment variables that make it work in a sandbox without being edited.
package struct AnsibleConfiguration: Sendable {
    private let path: String
    private let text: String?

    /// Reads the file at a path below a folder; by default the `ansible.cfg` there, if there is one.
    package init(_ path: String?, in folder: String) {
        self.path = path ?? "ansible.cfg"
        text = WorkingTree.resolve(self.path, in: folder).flatMap { HostFiles.text("\(folder)/\($0)") }
    }

    /// The value of a setting, in whichever section.
    ///
    /// As in Ansible, the name is not case-sensitive, and a value goes on in the indented lines below it.
    package subscript(key: String) -> String? {
        let lines = (text ?? "").split(whereSeparator: \.isNewline)
        for index in lines.indices where lines[index].lowercased().hasPrefix(key) {
            guard let setting = lines[index].wholeMatch(of: /(\w+)\s*[=:](.*)/), setting.1.lowercased() == key
            else { continue }
            let more = lines[(index + 1)...].filter { $0.prefixMatch(of: /\s*[#;]/) == nil }
                .prefix { $0.first?.isWhitespace == true }
            return ([setting.2] + more).map { $0.replacing(/\s+;.*/, with: "") }.joined(separator: " ")
                .trimmingCharacters(in: .whitespaces)
        }
        return nil
    }

    /// The variables for a sandbox that has the profile's files in the folder `lab`.
    package func environment(lab: String) -> [String: String] {
        let base = URL(filePath: "\(lab)/\(path)").deletingLastPathComponent().path
        // A variable replaces the list in the configuration, so it must include that list's folders.
        func searchPath(_ own: String?, then more: [String]) -> String {
            let folders = (own ?? "").split(separator: ":").map { folder in
                folder.first.map { "/~$".contains($0) } == true ? String(folder) : "\(base)/\(folder)"
            }
            return (folders + more).joined(separator: ":")
        }
        var values = [
            "ANSIBLE_COLLECTIONS_PATH": searchPath(
                self["collections_path"] ?? self["collections_paths"],
                then: ["/collections", "\(AnsibleSetup.inside)/collections"]),
            "ANSIBLE_ROLES_PATH": searchPath(self["roles_path"], then: ["\(AnsibleSetup.inside)/roles"]),
            // Nobody is there to type a password, and another callback may need a library that the sandbox lacks.
            "ANSIBLE_ASK_PASS": "no", "ANSIBLE_BECOME_ASK_PASS": "no", "ANSIBLE_ASK_VAULT_PASS": "no",
            "ANSIBLE_STDOUT_CALLBACK": "default", "ANSIBLE_FORCE_COLOR": "no",
        ]
        if text != nil { values["ANSIBLE_CONFIG"] = "\(lab)/\(path)" }
        // Ansible refuses to start without a password file. Nothing is decrypted, so any file will do.
        if self["vault_password_file"] != nil { values["ANSIBLE_VAULT_PASSWORD_FILE"] = "/etc/drill-sandbox" }
        // Reach the machines directly by SSH, even if production uses another transport or a jump host.
        if self["transport"] != nil { values["ANSIBLE_TRANSPORT"] = "ssh" }
        for key in ["ssh_args", "ssh_common_args", "ssh_extra_args"]
        where self[key]?.contains(/(?i)proxy|(^| )-[FJ]/) == true {
            values["ANSIBLE_\(key.uppercased())"] = "-o ControlPersist=60s"
        }
        // The sandbox's inventory is YAML, whichever plugins read production's.
        if let own = self["enable_plugins"] {
            let plugins: [Substring] = own.split { $0 == "," || $0.isWhitespace }
            values["ANSIBLE_INVENTORY_ENABLED"] = (plugins + ["ansible.builtin.yaml"]).joined(separator: ",")
        }
        // Switch off the SOPS plugin, because its key never enters a sandbox either.
        if self["vars_plugins_enabled"]?.contains("sops") == true {
            values["ANSIBLE_VARS_ENABLED"] = "host_group_vars"
        }
        return values
    }
}
