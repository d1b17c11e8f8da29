import Basics
import DrillLab
import DrillManifest
import Provisioning
import Runbooks

extension PlayCheck {
    /// Reports each line that relies on settings for a proxy, which no sandbox has.
    mutating func checkProxySettings(in inputs: ProvisioningInputs) {
        guard manifest.downloads != nil else { return }
        let folder = manifest.files.folder
        let own = String("\(manifest.folder)/\(ProfileManifest.fileName)".trimmingPrefix(folder + "/"))
        let advice = "each host under `downloads` is reached by its name"
        for path in (inputs.all.filter(inputs.includes) + [own]).distinct {
            let text = RepositoryContents.text(of: path, in: folder)
            guard text.has(anyOf: Self.formerProxy + ["_proxy", "_PROXY"]) else { continue }
            let lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
            for (index, line) in lines.enumerated() where !line.starts(with: /\s*#/) {
                let place = "\(path):\(index + 1)"
                if let absent = Self.formerProxy.first(where: line.has) {
                    problems.append("\(place): a sandbox has no \(absent); remove it, since \(advice)")
                } else if let name = Self.proxyVariable(neededBy: line) {
                    notes.append("\(place): a sandbox does not set \(name); let it be empty, since \(advice)")
                }
            }
        }
    }

    /// What manifests of version 1 were told to use.
    private static let formerProxy = ["/etc/drill-downloads.env", "10.77.0.254:3128"]

    /// The proxy's variable that a line of a script or a template reads, unless the line has a default for it.
    private static func proxyVariable(neededBy line: String) -> Substring? {
        guard !line.has(anyOf: ["default", "defined", ":-"]) else { return nil }
        return line.firstMatch(of: /(?i)(?:\$\{?|env['"\]]*[.\[,] *['"]?)(https?_proxy)\b/)?.1
    }

    /// Reports each task whose source is empty while plays run, because no file of YAML spells its name.
    mutating func checkSources(of tasks: [PlayTask], in inputs: ProvisioningInputs) {
        for task in tasks where task.runs && task["remote_src"].isEmpty {
            if manifest.ansible.leaveOut.contains(where: task.isMeant) { continue }
            guard ["copy", "template"].contains(task.shortModule) else { continue }
            for source in task["src"] {
                // Ansible looks in several folders, so the end of the path has to do.
                let end = source.trimmingPrefix(AnsibleSetup.lab).split(separator: "/")
                    .filter { $0 != "." && $0 != ".." }.map { "/\($0)" }.joined()
                let files = inputs.all.filter { !end.isEmpty && "/\($0)".hasSuffix(end) }
                guard let hidden = files.first, !files.contains(where: inputs.includes) else { continue }
                problems.append(
                    "\(task.place): \(hidden) is empty while plays run; "
                        + "keep what the task needs in a folder named `files`, and use it from there")
            }
        }
    }
}
