import Provisioning

extension PlayTask {
    /// What the task does that needs the machine's own kernel, such as "set vm.swappiness"; nil if a container can run it.
    var kernelWork: String? {
        guard runs else { return nil }
        switch shortModule {
        case "sysctl":
            return self["name", "key"].first(where: Self.isKernelSetting).map { "set \($0)" }
        case "modprobe":
            return "load or unload the module \(self["name"].joined(separator: ", "))"
        case "filesystem", "parted", "lvg", "lvol", "luks_device", "open_iscsi", "zfs", "zpool",
            "btrfs_subvolume":
            return "use block devices"
        case "mount":
            // The other states only edit /etc/fstab, or find nothing to unmount.
            let mounts = self["state"].contains { ["mounted", "remounted", "ephemeral"].contains($0) }
            let kinds = self["fstype"].filter { !["none", "tmpfs"].contains($0) }
            return mounts ? kinds.first.map { "mount \($0)" } : nil
        case "service", "systemd", "systemd_service":
            return units(made: "started").first {
                $0.wholeMatch(of: /chronyd?|ntpd?|ntpsec|openntpd|systemd-timesyncd/) != nil
            }
            .map { "set the clock, as \($0) does" }
        case "command", "shell", "raw":
            let lines = self["_", "cmd"] + [self["argv"].joined(separator: " ")]
            return lines.flatMap { $0.split { ";|&\n".contains($0) } }.lazy.compactMap(Self.kernelWork).first
        default:
            return nil
        }
    }

    /// Whether it downloads, installs or starts a program; a firewall rule or a message that names it does not.
    func installs(_ program: String) -> Bool {
        let installers = [
            "command", "shell", "raw", "script", "get_url", "unarchive", "helm", "k8s", "service", "systemd",
            "systemd_service",
        ]
        // The arguments of a task on localhost are not known, and charts are often installed from there.
        let texts =
            installers.contains(shortModule)
            ? arguments.values.joined() + (["helm", "k8s"].contains(shortModule) ? names : [])
            : self["dest"].filter { $0.contains("/rancher/") }
        return texts.contains { $0.lowercased().contains(program) }
    }

    /// Whether it runs k3s's installer, fetches its program, or starts its unit.
    var installsK3s: Bool {
        let marks = ["get.k3s.io", "k3s-io/k3s", "k3s-install", "install-k3s", "install_k3s_"]
        return runs
            && (marks.contains(where: installs) || units(made: "started").contains { $0.hasPrefix("k3s") })
    }

    private static func kernelWork(of command: Substring) -> String? {
        let words = command.split(whereSeparator: \.isWhitespace).drop {
            ["sudo", "then", "do"].contains($0)
        }
        guard let program = words.first?.split(separator: "/").last else { return nil }
        switch program.prefix(while: { $0 != "." }) {
        case "modprobe", "insmod", "rmmod": return "load or unload modules, as \(program) does"
        case "swapon", "swapoff": return "turn swap on or off"
        case "mkfs", "parted", "sfdisk", "sgdisk", "losetup", "wipefs", "pvcreate", "vgcreate", "lvcreate",
            "cryptsetup", "mdadm", "iscsiadm", "zpool":
            return "use block devices, as \(program) does"
        case "hwclock", "ntpdate": return "set the clock"
        case "timedatectl":
            return words.contains { ["set-time", "set-ntp"].contains($0) } ? "set the clock" : nil
        case "sysctl":
            return words.first { $0.contains("=") && isKernelSetting(String($0)) }.map { "set \($0)" }
        default: return nil
        }
    }

    /// Whether a sysctl needs a VM's own kernel; a container has its own network (except `net.bridge`), names and IPC.
    private static func isKernelSetting(_ name: String) -> Bool {
        name.contains(/^(vm\.|fs\.(?!mqueue)|net\.bridge\.|kernel\.(?!shm|msg|sem|hostname|domainname))/)
    }
}
