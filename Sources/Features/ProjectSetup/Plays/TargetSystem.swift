import Provisioning
import Runbooks
import StrictYAML

/// The operating system that plays were written for, and the Debian that stands in for it.
struct TargetSystem {
    /// A distribution that is derived from Debian, such as Ubuntu.
    struct Derivative {
        let name: String
        /// Its default user.
        fileprivate let user: String
        /// Texts in a task that make sense only on this distribution.
        fileprivate let signs: [String]
        /// Packages that it has, and Debian does not.
        fileprivate var packages: [String] = []
        /// The packages that this distribution installs by default, and Debian does not.
        let stock: [String]
    }

    /// Nil for Debian itself.
    private(set) var derivative: Derivative?
    /// Where the derivative was recognized: the place of a task, or a user name.
    private(set) var sign = ""
    private(set) var release = "bookworm"

    private static let derivatives = [
        Derivative(
            name: "Ubuntu", user: "ubuntu",
            signs: ["/ubuntu ", "/ubuntu/gpg", "ppa:", "/etc/netplan", "systemd-resolved"],
            packages: ["mysql-server"],
            stock: ["git", "python3-requests", "python3-yaml", "rsyslog", "systemd-resolved", "ufw"]),
        Derivative(
            name: "Raspberry Pi OS", user: "pi", signs: ["raspi-config", "/raspbian", "dphys-swapfile"],
            stock: ["avahi-daemon", "python-is-python3", "python3-venv"]),
    ]

    init(of tasks: [PlayTask] = [], users: [String] = []) {
        // Ignore tasks that remove something: they do not show that production ever had it.
        let tasks = tasks.filter { $0["state"] != ["absent"] }
        let texts = tasks.flatMap { task in
            task.arguments.values.joined().map { (place: task.place, text: $0 + " ") }
        }
        let byTask = Self.derivatives.compactMap { system in
            texts.first { one in system.signs.contains { one.text.contains($0) } }.map { (system, $0.place) }
        }
        let installs = tasks.filter { $0.runs && ["apt", "package"].contains($0.shortModule) }
        let byPackage = Self.derivatives.compactMap { system in
            installs.first { $0["name", "pkg"].contains(where: system.packages.contains) }
                .map { (system, $0.place) }
        }
        let byUser = Self.derivatives.filter { users.contains($0.user) }.map { ($0, "the user \($0.user)") }
        if let first = (byTask + byPackage + byUser).first {
            derivative = first.0
            sign = first.1
        }
        // Ubuntu 24.04 (noble) is based on trixie. A text that also names an older release does not ask for trixie.
        let newer = /\b(trixie|noble)\b|major_version[^=<]*[>=]= *['"]?13\b/
        let older = /bookworm|jammy/
        if texts.contains(where: { $0.text.contains(newer) && !$0.text.contains(older) }) {
            release = "trixie"
        }
    }

    /// Why a task cannot work on a release of Debian, if it adds a source of packages that only Ubuntu can use.
    static func objection(to task: PlayTask, on release: String) -> String? {
        // A text with a value that is known only at run time is not rendered, so it may still name the release's fact.
        let hasOwnRelease = task.text.has(anyOf: [release, "distribution_release", "codename", "lsb_release"])
        let isForUbuntu = task.text.contains("ppa:") || task.text.contains("/ubuntu ") && hasOwnRelease
        guard task.addsPackageSource, isForUbuntu else { return nil }
        return
            "\(task.place): this source is for Ubuntu, and has no packages for the machines' Debian \(release); "
            + "add \(YAMLText.quoted(task.label)) to `ansible.leaveOut`, and Debian's source in a `run` step"
    }
}
