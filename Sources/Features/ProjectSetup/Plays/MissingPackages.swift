import Boundary
import Foundation
import Provisioning

/// The packages that plays install, and that Debian does not have.
enum MissingPackages {
    /// Debian's own packages for the same job.
    static let standIns = ["mysql-server": "mariadb-server", "mysql-client": "mariadb-client"]

    /// The names that this host's apt does not know; empty unless the host has the package index of the same Debian release.
    static func among(_ names: [String], in release: String) async -> [String] {
        guard !names.isEmpty,
            HostFiles.text("/etc/os-release")?.contains("VERSION_CODENAME=\(release)") == true,
            let shown = try? await HostCommand.run(
                ["/usr/bin/apt-cache", "showpkg", "--", "hello"] + names, deadline: .seconds(30),
                outputLimit: 32 << 20
            ).text
        else { return [] }
        let known = ("\n" + shown).components(separatedBy: "\nPackage: ").filter {
            !$0.contains("Versions: \n\n")
                || $0.components(separatedBy: "Reverse Provides: ").last?.contains(where: \.isLetter) == true
        }.map { String($0.prefix { !$0.isNewline }) }
        return known.contains("hello") ? names.filter { !known.contains($0) } : []
    }

    /// A script that offers apt empty packages with these names, each of which depends on its stand-in.
    static func preparation(for names: [String]) -> String {
        """
        # Debian has MariaDB in the place of MySQL. These packages have MySQL's names, and install MariaDB.
        mkdir -p /var/cache/stand-ins && cd /var/cache/stand-ins && : >Packages
        for name in \(names.joined(separator: " ")); do
            install -d "$name/DEBIAN"
            printf '%s\\n' "Package: $name" 'Version: 8.0' 'Architecture: all' "Depends: ${name/mysql/mariadb}" \\
                'Maintainer: nobody' 'Description: stand-in' >"$name/DEBIAN/control"
            if [ "$name" = mysql-server ]; then
                install -d "$name"/etc/mysql/{mysql,mariadb}.conf.d
                printf '[mysqld]\\nbind-address = 127.0.0.1\\n' >"$name/etc/mysql/mysql.conf.d/mysqld.cnf"
                echo '!includedir /etc/mysql/mysql.conf.d/' >"$name/etc/mysql/mariadb.conf.d/99-mysql.cnf"
            fi
            dpkg-deb --build "$name"
            printf '%s\\n' "$(cat "$name/DEBIAN/control")" "Filename: ./$name.deb" "Size: $(stat -c %s "$name.deb")" \\
                "SHA256: $(sha256sum <"$name.deb" | cut -c-64)" '' >>Packages
        done
        echo 'deb [trusted=yes] file:/var/cache/stand-ins ./' >/etc/apt/sources.list.d/stand-ins.list
        apt-get update
        """
    }

    /// The entry in `parity.yml` that declares MariaDB as the stand-in for MySQL.
    static let parity = """
          - component: MySQL
            prod: MySQL
            kind: substitution
            here: {name: MariaDB, version: mariadb, observe: 'grep -om1 mariadb /var/cache/stand-ins/Packages'}
            reason: Debian has no MySQL
            cannotShow: [what only MySQL does, such as its own kinds of login and replication]

        """
}

extension InstalledPackages {
    /// The packages that Debian replaces with another one; none if the plays add a source that may have MySQL.
    var withStandIns: [String] {
        hasSourceOfMySQL ? [] : names.filter { MissingPackages.standIns[$0] != nil }
    }
}
