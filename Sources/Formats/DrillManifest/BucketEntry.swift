import StrictYAML

extension ProfileManifest {
    /// An S3 bucket of production, which the sandbox imitates under the same URL (docs/reference/downloads.md).
    package struct Bucket: Sendable, Hashable {
        /// `https` or `http`.
        package let scheme: String
        /// The endpoint's name or IPv4 address.
        package let host: String
        package let port: Int
        package let name: String
        package let accessKey: String
        package let secretKey: String

        /// The value that `drillctl init` gives each Secret.
        private static let usualKey = "stand-in"

        /// The program that serves the buckets; `Tests/Python/stand-ins/test_buckets.py` says what it must do.
        static func server() throws -> Tool {
            let entry = """
                conda: minio-server=2025.01.20.14.49.07
                for: operator
                programs: minio
                """
            return try Tool(YAMLNode(parsing: entry, file: "the server for `buckets`"))
        }

        /// - Parameter taken: The names and addresses that lead to a machine.
        static func all(in node: YAMLNode?, besides taken: [String]) throws -> [Bucket] {
            var buckets: [Bucket] = []
            for item in node?.oneOrMany() ?? [] {
                let bucket = try Bucket(item)
                guard !taken.contains(bucket.host) else {
                    throw item.error(
                        "`\(bucket.host)` leads to a machine, but a bucket outlives all machines; remove one of the two"
                    )
                }
                guard !buckets.contains(where: { $0.port == bucket.port && $0.scheme != bucket.scheme })
                else {
                    throw item.error("all buckets on port \(bucket.port) must use https, or all http")
                }
                buckets.append(bucket)
                guard Set(buckets.map(\.host)).count <= 50 else {
                    throw item.error("a lab has at most 50 endpoints")
                }
            }
            return buckets
        }

        private init(_ node: YAMLNode) throws {
            let keys = try node.isMapping ? node.mapping(keys: ["url", "accessKey", "secretKey"]) : nil
            let url = try keys?.require("url") ?? node
            let form =
                /(https?):\/\/([a-z0-9][a-z0-9.-]*)(?::([0-9]{1,5}))?\/([a-z0-9][a-z0-9.-]{1,61}[a-z0-9])\/?/
            guard let parts = try url.string().wholeMatch(of: form),
                let port = Int(parts.3 ?? (parts.1 == "https" ? "443" : "80")), (1...65535).contains(port)
            else {
                throw url.error(
                    "expected an endpoint and a bucket's name, such as https://s3.example.org/backups")
            }
            scheme = String(parts.1)
            host = String(parts.2)
            self.port = port
            name = String(parts.4)
            accessKey =
                try keys?["accessKey"]?.string(
                    matching: /[^\s=,]{3,}/, "at least three characters, without a space, `=` or `,`")
                ?? Self.usualKey
            secretKey = try keys?["secretKey"]?.string() ?? Self.usualKey
        }
    }

    /// Production's names and addresses of the server under `gitops.postgres`; nil if there is none.
    static func postgresHosts(in gitOps: YAMLNode?) throws -> [String]? {
        try gitOps?.anyMapping()["postgres"].map { node in
            try (node.mapping(keys: ["hosts", "apply"])["hosts"]?.oneOrMany() ?? []).map {
                try $0.string(
                    matching: /[a-z0-9][a-z0-9.-]*/, "a host name or an IPv4 address, without a port")
            }
        }
    }
}
