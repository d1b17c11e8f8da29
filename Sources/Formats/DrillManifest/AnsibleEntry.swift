import StrictYAML

extension ProfileManifest {
    /// The Ansible that the operator has.
    package struct Ansible: Sendable {
        /// The packages that pip installs, including `ansible-core` if the manifest names its version.
        package var packages: [String] = []
        /// The file that lists its roles and collections, relative to the profile's files.
        package var requirements: String?
        /// The path of `ansible.cfg`, relative to the profile's files.
        package var configuration: String?
        /// The tasks to skip, each given by its own name or by its module's name (with or without the collection).
        package var leaveOut: [String] = []

        init() {}

        init(_ node: YAMLNode, files: ProfileFiles) throws {
            let keys = try node.mapping(keys: ["version", "pip", "requirements", "config", "leaveOut"])
            let version = try keys["version"]?.string(
                matching: /2\.[0-9]+\.[0-9]+/, "a version of ansible-core such as 2.17.14")
            packages = try (keys["pip"]?.oneOrMany() ?? []).map {
                try $0.string(
                    matching: /[A-Za-z0-9][A-Za-z0-9_.=<>~!,\[\]-]*/, "a package such as netaddr==1.3.0")
            }
            packages += version.map { ["ansible-core==\($0)"] } ?? []
            requirements = try keys["requirements"].map(files.path)
            configuration = try keys["config"].map(files.path)
            leaveOut = try (keys["leaveOut"]?.oneOrMany() ?? []).map { try $0.string() }
        }
    }
}
