import StrictYAML

extension ProfileManifest.Tool {
    /// Where a tool's makers publish it, for a processor for which conda-forge does not build it.
    package struct Release: Sendable {
        /// One file to download.
        package struct Download: Sendable, Equatable {
            /// A program, or a `.tgz`, `.tar.gz` or `.zip` that holds it.
            package let url: String
            /// The URL of the makers' file with the download's SHA-256.
            package let checksum: String
            /// Where the program goes, as a path in a package of conda-forge.
            package let file: String
        }

        /// One download for each of the tool's programs.
        package let downloads: [Download]

        init(_ node: YAMLNode, version: String, programs: [String]) throws {
            let keys = try node.mapping(keys: ["url", "checksum", "file"])
            downloads = try programs.map { program in
                func filled(_ text: String) -> String {
                    text.replacing("{version}", with: version).replacing("{program}", with: program)
                }
                // A checksum can be trusted only if it is fetched securely.
                func address(_ key: String, url: String = "") throws -> String {
                    let node = try keys.require(key)
                    let text = filled(try node.string().replacing("{url}", with: url))
                    guard text.wholeMatch(of: /(https:\/\/|http:\/\/127\.0\.0\.1[:\/])[^\s{}]+/) != nil else {
                        throw node.error("expected an https URL, found `\(text)`")
                    }
                    return text
                }
                let url = try address("url")
                let file = filled(try keys["file"]?.string() ?? "bin/{program}")
                guard !file.hasPrefix("/"), !file.split(separator: "/").contains("..") else {
                    throw node.error("`\(file)` is not a path inside a package")
                }
                return Download(url: url, checksum: try address("checksum", url: url), file: file)
            }
        }
    }
}
