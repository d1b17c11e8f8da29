import StrictYAML

extension ProfileManifest {
    /// A user of one of the lab's sites, as whom the questions log in (docs/reference/changes.md).
    package struct Login: Sendable, Equatable {
        /// The page that asks for the login.
        package let url: String
        package let user: String
        package let password: String

        static func all(in node: YAMLNode?) throws -> [Login] {
            var logins: [Login] = []
            for item in try node?.list() ?? [] {
                let login = try Login(item)
                guard !logins.contains(where: { $0.url == login.url && $0.user == login.user }) else {
                    throw item.error("another entry already has this `url` and this `user`")
                }
                logins.append(login)
            }
            return logins
        }

        private init(_ node: YAMLNode) throws {
            let keys = try node.mapping(keys: ["url", "user", "password"])
            let address = try keys.require("url")
            url = try address.string()
            // The error must not quote the address, since a password may be in it.
            guard url.wholeMatch(of: /https?:\/\/[a-z0-9][a-z0-9.-]*(?::\d{1,5})?(?:\/\S*)?/) != nil else {
                throw address.error(
                    "expected the address of a page, without a user or a password, such as https://erp.example.org/"
                )
            }
            user = try keys.require("user").string(matching: /\S.*/, "the name of a user")
            password = try keys.require("password").string()
        }
    }
}
