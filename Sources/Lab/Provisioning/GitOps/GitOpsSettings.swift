import Boundary
import DrillManifest
import Foundation
import StrictYAML

/// A manifest's key `gitops` with its stand-ins, checked here so that a mistake has a file and a line.
///
/// `Sources/Python/gitops/project.py` reads it as JSON. Paths are as `~/lab` has them.
package struct GitOpsSettings: Sendable, Encodable {
    /// `stand-ins.yml`: what only production has.
    struct StandIns: Sendable, Encodable {
        /// The values of Secrets, by `NAMESPACE/NAME`.
        let secrets: [String: [String: String]]
        /// The values in Vault, by `MOUNT/PATH`.
        let vault: [String: [String: String]]
        /// The values of OpenTofu's variables.
        let variables: [String: String]
        let kinds: [String]
        let middlewares: [String]
        let projects: [String]
    }

    /// The default branch and the tags of a repository, as far as its clone knows them.
    package struct References: Sendable, Encodable {
        package let defaultBranch: String
        package let tags: [String]

        init(ofCloneIn folder: String) {
            let name = (try? Branches(in: folder))?.nameOfBase ?? "HEAD"
            defaultBranch = name == "HEAD" ? "main" : name
            tags = Git(in: folder).answer(["tag"])?.split(separator: "\n").map(String.init) ?? []
        }
    }

    /// The branch and tags of each repository, by its URL.
    package let references: [String: References]
    /// The folder of each repository, by its URL.
    package let repositories: [String: String]
    package let roots: [String]
    /// The Application's name for each root that is a folder with a name.
    let rootNames: [String: String]
    package let namespace: String
    /// The name patterns of the Applications to skip, each with the reason.
    let skip: [String: String]
    package let authorities: [String]
    /// The Service of Vault as `NAMESPACE/NAME`, or empty.
    let vaultService: String
    /// The OpenTofu roots, and the folders of Vault's policies.
    package let applied: [String]
    let nodes: [String]
    let postgresNode: String
    let postgresHosts: [String]?
    /// The sandbox's addresses, by those in production that they replace.
    let addresses: [String: String]
    let standIns: StandIns
    let usesVault: Bool
    /// The images that were built or given, without the archives beside the manifest.
    package var images: [OwnImage] = []

    /// Decodes the key of the profile in a folder.
    init(
        _ node: YAMLNode, of manifest: ProfileManifest, in folder: String, files: ProfileFiles,
        original: String?
    ) throws {
        let keys = try node.mapping(keys: [
            "repositories", "roots", "namespace", "skip", "authorities", "vault", "postgres",
        ])
        guard let tree = files.tree, folder.hasPrefix(files.folder + "/") else {
            throw node.error("it needs a profile in drills/ of your repository, with `root: ../..`")
        }
        func paths(_ node: YAMLNode?) throws -> [String] {
            try (node?.oneOrMany() ?? []).map { try Self.path($0, among: files) }
        }
        repositories = try keys.require("repositories").entries().reduce(into: [:]) { places, entry in
            let url = try entry.keyNode.string(
                matching: /(?:https?:\/\/|ssh:\/\/|[\w.-]+@)[\w.:@-]+[:\/][\w.\/~-]+/, "a repository's URL")
            let from = try entry.value.string()
            places[url] =
                try files.clones.first { $0.seed.from == from }?.seed.place
                ?? Self.path(entry.value, among: files)
        }
        let top = URL(filePath: original ?? files.folder, directoryHint: .isDirectory)
        references = try keys.require("repositories").stringsByKey().mapValues {
            References(ofCloneIn: URL(filePath: $0, relativeTo: top).path)
        }
        let named = try keys.require("roots").oneOrMany().flatMap { try Self.roots(in: $0, among: files) }
        roots = named.map(\.path)
        rootNames = named.reduce(into: [:]) { $0[$1.path] = $1.name }
        guard !roots.isEmpty, !repositories.isEmpty else {
            throw node.error("name at least one repository and one root")
        }
        namespace = try keys["namespace"]?.string(matching: /[a-z0-9-]+/, "a namespace") ?? "argocd"
        skip = try (keys["skip"]?.entries() ?? []).reduce(into: [:]) {
            $0[try $1.keyNode.string(matching: /[a-z0-9.*-]+/, "an Application's name")] = try $1.value
                .string()
        }
        authorities = try paths(keys["authorities"])
        let vault = try keys["vault"]?.mapping(keys: ["service", "apply"])
        vaultService =
            try vault?["service"]?.string(matching: /[a-z0-9-]+\/[a-z0-9-]+/, "NAMESPACE/NAME") ?? ""
        applied = try paths(keys["postgres"]?.anyMapping()["apply"]) + paths(vault?["apply"])
        postgresHosts = manifest.postgresHosts
        addresses = manifest.addressesInFiles
        nodes = manifest.machines.map(\.name)
        postgresNode = nodes[manifest.postgresMachine]
        let file = "\(folder.dropFirst(files.folder.count + 1))/\(GitOps.standInsFile)"
        standIns = try StandIns(
            tree.paths.contains(file) && !tree.isLink(file)
                ? YAMLNode(contentsOf: files.hostPath(of: file), name: file)
                : YAMLNode(parsing: "", file: file))
        usesVault = vault != nil || !standIns.vault.isEmpty
    }

    /// The kinds in `stand-ins.yml`, such as `Certificate.cert-manager.io`.
    package var kindsWithoutOperator: [String] {
        standIns.kinds.map { $0.split(separator: "/") }.map { "\($0[2]).\($0[0])" }
    }

    /// What the rendering of the charts needs.
    ///
    /// It is safe on a command line, since it contains no stand-in values.
    package var withoutStandIns: some Encodable {
        struct Part: Encodable {
            let repositories: [String: String], roots: [String], namespace: String, skip: [String]
        }
        return Part(repositories: repositories, roots: roots, namespace: namespace, skip: skip.keys.sorted())
    }

    /// An entry of `roots`: a path, or `{NAME: FOLDER}`.
    private static func roots(in node: YAMLNode, among files: ProfileFiles) throws -> [(
        path: String, name: String?
    )] {
        guard (try? node.string()) == nil else { return [(try path(node, among: files), nil)] }
        return try node.entries().map { entry in
            let folder = try path(entry.value, among: files)
            guard HostFiles.isFolder(files.hostPath(of: folder)) else {
                throw entry.value.error(
                    "only a folder takes a name, since a file names its Applications itself")
            }
            return (folder, try entry.keyNode.string(matching: /[a-z0-9.-]+/, "an Application's name"))
        }
    }

    /// Decodes a path inside `~/lab`, and also allows `.` for that folder itself.
    private static func path(_ node: YAMLNode, among files: ProfileFiles) throws -> String {
        try node.string() == "." ? "." : files.pathInLab(node)
    }
}

extension GitOpsSettings.StandIns {
    fileprivate init(_ document: YAMLNode) throws {
        let keys = try document.mapping(keys: [
            "secrets", "vault", "variables", "kinds", "middlewares", "projects",
        ])
        func values(_ key: String, _ form: Regex<Substring>, _ words: String) throws
            -> [String: [String: String]]
        {
            try (keys[key]?.entries() ?? []).reduce(into: [:]) {
                $0[try $1.keyNode.string(matching: form, words)] = try $1.value.stringsByKey()
            }
        }
        func names(_ key: String, _ form: Regex<Substring>, _ words: String) throws -> [String] {
            try (keys[key]?.list() ?? []).map { try $0.string(matching: form, words) }
        }
        secrets = try values("secrets", /[a-z0-9-]+\/[a-z0-9.-]+/, "NAMESPACE/NAME")
        vault = try values("vault", /[\w.-]+\/\S+/, "MOUNT/PATH")
        variables = try keys["variables"]?.stringsByKey() ?? [:]
        kinds = try names("kinds", /[\w.-]+\/\w+\/\w+/, "GROUP/VERSION/KIND")
        middlewares = try names(
            "middlewares", /[\w-]+|[a-z0-9]+-[a-z0-9-]+@kubernetescrd/,
            "a name without `@file`, or NAMESPACE-NAME@kubernetescrd")
        projects = try names("projects", /[a-z0-9.-]+/, "the name of an AppProject")
    }
}
