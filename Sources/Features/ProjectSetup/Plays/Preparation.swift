import Basics
import Provisioning

/// A script that runs before the plays, and adapts a Debian machine to plays that were written for another system.
struct Preparation {
    /// The tasks that the script replaces, as `ansible.leaveOut` names them.
    private(set) var replaced: [String] = []
    /// The packages for which the script provides stand-ins.
    let missingPackages: [String]
    private var parts: [String] = []

    init(for all: [PlayTask], on release: String, servers: [OutsideServer] = []) {
        let tasks = all.filter(\.runs)
        missingPackages = InstalledPackages(by: tasks).withStandIns
        if !missingPackages.isEmpty { parts.append(MissingPackages.preparation(for: missingPackages)) }
        parts += servers.map(\.preparation)
        replaced =
            tasks.filter {
                TargetSystem.objection(to: $0, on: release) != nil && $0.text.contains("download.docker.com")
            }.map(\.label).distinct
        if !replaced.isEmpty {
            parts.append(
                """
                # Your plays take Docker's packages for Ubuntu. These are the same ones for Debian.
                . /etc/os-release
                curl -fsS https://download.docker.com/linux/debian/gpg -o /usr/share/keyrings/docker-debian.asc
                echo "deb [signed-by=/usr/share/keyrings/docker-debian.asc] https://download.docker.com/linux/debian $VERSION_CODENAME stable" \\
                    >/etc/apt/sources.list.d/docker-debian.list
                apt-get update
                """)
        }
        if let task = tasks.first(where: { $0.shortModule == "pip" && $0["virtualenv", "executable"].isEmpty }
        ) {
            parts.append(
                """
                # \(task.place) uses pip outside a virtual environment. Older systems allow that, and Debian 12 does not.
                printf '[global]\\nbreak-system-packages = true\\n' >/etc/pip.conf
                """)
        }
    }

    /// The text of its script; nil if there is nothing to do.
    var script: String? {
        let head = "#!/bin/bash\n# This runs as root on each of the sandbox's machines, before your plays."
        return parts.isEmpty ? nil : ([head] + parts).joined(separator: "\n\n") + "\n"
    }
}
