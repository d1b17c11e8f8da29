import Foundation

/// A server from which this host's apt takes packages.
package struct AptServer: Hashable, Sendable {
    /// The server's name or IPv4 address.
    package let host: String
    /// Its port, if the source names one.
    package let port: Int?

    /// The servers in apt's sources (`.list` and `.sources` files) and in the mirror lists that the sources refer to.
    package static func all(in folder: String = "/etc/apt") -> [AptServer] {
        let parts = (try? FileManager.default.contentsOfDirectory(atPath: "\(folder)/sources.list.d")) ?? []
        let files =
            ["sources.list"]
            + parts.filter { $0.hasSuffix(".list") || $0.hasSuffix(".sources") }.sorted().map {
                "sources.list.d/\($0)"
            }
        let addresses = files.flatMap { urls(in: "\(folder)/\($0)") }.flatMap {
            $0.scheme == "mirror+file" ? urls(in: $0.path) : [$0]
        }
        var seen: Set<AptServer> = []
        return addresses.compactMap { url in
            // The names go into the files of other programs, and a machine cannot reach this host as localhost.
            guard ["http", "https"].contains(url.scheme), let host = url.host()?.lowercased(),
                host.wholeMatch(of: /(?!localhost$|127\.)[a-z0-9_-]+(?:\.[a-z0-9_-]+)*/) != nil
            else { return nil }
            return AptServer(host: host, port: url.port)
        }.filter { seen.insert($0).inserted }
    }

    private static func urls(in file: String) -> [URL] {
        let text = (try? String(contentsOfFile: file, encoding: .utf8)) ?? ""
        return text.split(separator: "\n").flatMap {
            $0.prefix { $0 != "#" }.split(whereSeparator: \.isWhitespace)
        }
        .filter { $0.contains(":/") }.compactMap { URL(string: String($0)) }
    }
}
