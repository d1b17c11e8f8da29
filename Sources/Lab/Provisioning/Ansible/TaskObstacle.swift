import Machines

/// A difference between a sandbox and a server, which may be why a task has failed.
package enum TaskObstacle: CaseIterable {
    case debianPackage, kernel, cgroupControllers, device, ansibleExtension, pythonLibrary, program, variable
    case sshKey, network, authority

    /// Nil if the error of a task shows no such difference.
    package init?(shownBy error: String) {
        guard let found = Self.allCases.first(where: { error.contains($0.sign) }) else { return nil }
        self = found
    }

    private var sign: Regex<Substring> {
        switch self {
        case .debianPackage: /No package matching|Unable to locate package/
        case .kernel: /permission denied on key|\/proc\/modules|\/lib\/modules|adjtimex|swap(?:on|off):/
        case .cgroupControllers: /(?i)failed to find \w+ cgroup|pids cgroup (?:controller|support) not found/
        case .device: /while adding custom device/
        case .ansibleExtension:
            /must be installed|You need to install|Unable to encrypt nor hash|resolve module\/action/
        case .pythonLibrary: /Failed to import the required Python library/
        case .program:
            /Could not find the requested service|Failed to find required executable|command not found/
        case .variable: /' is undefined|no vault secrets|Decryption failed|undecryptable/
        case .sshKey: /Permission denied \(publickey/
        case .network: /in name resolution|Could not resolve|Name or service not known|no such host/
        case .authority: /certificate verify failed|signed by unknown authority|SSL certificate problem/
        }
    }

    /// What the user can do about it.
    package var remedy: String {
        switch self {
        case .debianPackage: "if Debian has the package, add it to `image.offers`"
        case .kernel:
            "a container has no kernel of its own: add the task to `ansible.leaveOut`, "
                + "or use VMs with `needs: [own-kernel]`"
        case .cgroupControllers:
            "k3s needs cgroup controllers: " + (ResourceLimits.obstacle.map { "\($0.remedy), or " } ?? "")
                + "use VMs with `needs: [own-kernel]`"
        case .device:
            "a container machine has no devices of its own: use VMs with `needs: [own-kernel]`, "
                + "or let the device be a link to /dev/null, by a file in /etc/tmpfiles.d"
        case .ansibleExtension:
            "the sandbox's Ansible has only what is listed in `ansible.pip` and `ansible.requirements`: add it there"
        case .pythonLibrary:
            "add the library to `image.packages`, or to `ansible.pip` if the task runs on localhost"
        case .program:
            "if production has this before the plays run, add its Debian package to `image.packages`"
        case .variable:
            "a sandbox gets no encrypted or ignored variables: if this is one, give it a stand-in under `vars`"
        case .sshKey: "if a task has removed the sandbox's SSH key, add that task to `ansible.leaveOut`"
        case .network:
            "a sandbox reaches only its machines and the hosts under `downloads`: add the host there"
        case .authority:
            "if your network or server has its own CA, install that in a `run` step before the plays"
        }
    }
}
