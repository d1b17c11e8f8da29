import Foundation

/// What the host must have so that it can hold a namespace, and how to fix what is missing.
package enum HostRequirements {
    private static let tools = [
        (Bubblewrap.path, "bubblewrap"), (Bubblewrap.nsenter, "util-linux"),
        (Bubblewrap.setpriv, "util-linux"), (Bubblewrap.unshare, "util-linux"), ("/usr/sbin/ip", "iproute2"),
        (WallProbe.python, "python3"),
    ]

    /// The prefix of a remedy that only root can carry out: `sudo `, or nothing for root itself.
    package static var sudo: String { geteuid() == 0 ? "" : "sudo " }

    /// The command that makes the kernel allow user namespaces, now and after a reboot, whichever setting forbids them.
    ///
    /// `sysctl -w` prints each setting that this kernel has in the syntax of sysctl.d(5), so its output is the file.
    package static var allowingNamespaces: String {
        "\(sudo)sysctl --ignore -w kernel.unprivileged_userns_clone=1 user.max_user_namespaces=15000 "
            + "kernel.apparmor_restrict_unprivileged_userns=0 | \(sudo)tee /etc/sysctl.d/60-recovery-drills.conf"
    }

    /// The AppArmor profile, loaded by default since Ubuntu 25.04, that denies bwrap's children every capability.
    ///
    /// It is attached to bwrap's path, so no sysctl turns it off.
    private static let bwrapProfile = "bwrap-userns-restrict"

    /// Throws `BoundaryError.hostLacks` for the first tool that is missing.
    package static func check() throws {
        #if os(Linux)
            guard HostFiles.isExecutable(Bubblewrap.keyless) else {
                throw BoundaryError.hostLacks(
                    what: "the program \(Bubblewrap.keyless) has not been built", remedy: "swift build")
            }
            for (path, package) in tools where !HostFiles.isExecutable(path) {
                throw BoundaryError.hostLacks(
                    what: "\(path) is missing", remedy: "\(sudo)apt-get install \(package)")
            }
        #else
            throw BoundaryError.hostLacks(
                what: "it has no Linux namespaces",
                remedy: "run inside a Linux VM (see docs/reference/mac.md)")
        #endif
    }

    /// The error for a namespace that did not open, by what bwrap and the startup script said.
    ///
    /// `appArmor` is the folder of AppArmor's profiles.
    static func explain(
        _ id: String, log: String, late deadline: Duration? = nil, appArmor: String = "/etc/apparmor.d"
    ) -> BoundaryError {
        let last = log.split(separator: "\n").last.map(String.init) ?? ""
        let refusals = [
            "No permissions to create", "Creating new namespace failed", "setting up uid map",
            // What bwrap says if AppArmor restricts user namespaces, as on Ubuntu 24.04.
            "Failed RTM_NEWADDR",
        ]
        if refusals.contains(where: log.contains) {
            return .hostLacks(
                what: "the kernel refuses user namespaces (\(last))",
                remedy: allowingNamespaces)
        }
        // What `ip tuntap` says when it cannot open the device.
        if last.hasPrefix("open: ") || last.contains("/dev/net/tun") {
            return .hostLacks(
                what: "/dev/net/tun cannot be used (\(last))",
                remedy: "\(sudo)modprobe tun && \(sudo)chmod 0666 /dev/net/tun")
        }
        let profile = "\(appArmor)/\(bwrapProfile)"
        let disabled = "\(appArmor)/disable"
        if last.contains("Operation not permitted"), FileManager.default.fileExists(atPath: profile),
            !FileManager.default.fileExists(atPath: "\(disabled)/\(bwrapProfile)")
        {
            // Without its profile, bwrap falls under the restriction of user namespaces, so the remedy turns that off too.
            return .hostLacks(
                what:
                    "AppArmor's profile \(bwrapProfile) denies the capabilities that a sandbox needs (\(last)); "
                    + "disabling it affects every user of bwrap on this host",
                remedy: "\(sudo)mkdir -p \(disabled) && \(sudo)ln -sf \(profile) \(disabled)/ && "
                    + "\(sudo)apparmor_parser -R \(profile) && \(allowingNamespaces)")
        }
        let words = last.isEmpty ? "nothing" : last
        return .notOpened(
            id: id, seen: deadline.map { "\(words), in \($0.inWords): is the host busy?" } ?? words)
    }
}
