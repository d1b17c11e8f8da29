import Boundary
import DrillManifest
import Foundation

/// A program of the host that serves a sandbox's network.
package struct HostProgram {
    static let dnsmasq = HostProgram(
        path: "/usr/sbin/dnsmasq", neededBy: "every lab", package: "dnsmasq-base")
    package static let squid = HostProgram(path: "/usr/sbin/squid", neededBy: "`downloads`", package: "squid")
    static let haproxy = HostProgram(path: "/usr/sbin/haproxy", neededBy: "`downloads`", package: "haproxy")

    let path: String
    /// What needs the program, for error messages.
    let neededBy: String
    /// The Debian package; if it has the same name as the program, it also installs a service.
    let package: String

    /// The program's real path, with links such as those in `/etc/alternatives` resolved.
    var file: String { URL(filePath: path).resolvingSymlinksInPath().path }

    package func checkInstalled() throws {
        guard !HostFiles.isExecutable(path) else { return }
        let sudo = HostRequirements.sudo
        let masking = path.hasSuffix("/\(package)") ? "\(sudo)systemctl mask \(package) && " : ""
        throw DrillError(
            "\(neededBy) needs \(path), but it is not installed on this host",
            next:
                "install it without a service: \(masking)\(sudo)apt-get install --no-install-recommends \(package)"
        )
    }
}
