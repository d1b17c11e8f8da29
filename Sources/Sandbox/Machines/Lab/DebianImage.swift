/// What every blank machine of a lab has: Debian with systemd, sshd, sudo, Python and ``stockPackages``, and what is named here.
package struct DebianImage: Sendable, Hashable {
    /// Debian's release, such as `bookworm`.
    package var suite: String
    /// Further packages, which are installed on every machine.
    package var packages: [String]
    /// The user who logs in by SSH and has sudo.
    package var user: String
    /// A folder of the host whose top-level files go to `/usr/local/bin`, and whose folder `opt` goes to `/opt`.
    ///
    /// The cache key has only the path, not the contents, so changed programs need another folder.
    package var programs: String?
    /// The packages that the image's own apt index offers; they are not installed yet.
    package var offers: [String] = []

    /// Where a machine has the offered packages and their index.
    package static let offersFolder = "/var/local/offers"
    /// What a Debian server has from its installer, and what Ansible's common modules need.
    package static let stockPackages = [
        "acl", "apt-utils", "cron", "curl", "dbus", "gnupg", "iptables", "iputils-ping", "kmod", "less",
        "locales",
        "logrotate", "lsb-release", "netbase", "python3-apt", "rsync", "tzdata", "unzip", "wget", "xz-utils",
    ]
    /// The file to which Debian's apt sources are moved, so that apt ignores them and reads ``offersFolder``.
    package static let mirrorList = "/etc/apt/debian.list.off"

    /// Describes an image; see the properties.
    package init(suite: String, packages: [String], user: String, programs: String? = nil) {
        self.suite = suite
        self.packages = packages
        self.user = user
        self.programs = programs
    }
}
