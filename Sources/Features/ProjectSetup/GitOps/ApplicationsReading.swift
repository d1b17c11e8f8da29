import Basics
import Boundary
import DrillManifest
import Foundation
import Provisioning

/// What a repository's Argo CD Applications deploy and need, as `Sources/Python/gitops/reading` finds it.
struct ApplicationsReading: Decodable {
    let roots: [String]
    /// If there is no root, an Application for each chart, as YAML.
    let ofCharts: String
    /// Places with Applications that the roots do not reach.
    let otherRoots: [String]
    let namespace: String
    /// The local folder of each repository, by its URL.
    let repositories: [String: String]
    /// The URLs of repositories of which there is no clone, and which can be downloaded.
    let foreign: [String]
    /// The URLs of repositories without a clone that cannot be downloaded, because they are in production or need SSH.
    let toClone: [String]
    let deployed: [String]
    /// The Applications to skip, each with the reason.
    let skip: [String: String]
    /// The parts of deployed Applications that would be skipped if they were alone, each with the reason.
    let doubtful: [String: String]
    /// What could not be read, each with its file.
    private(set) var problems: [String]
    /// ApplicationSets whose Applications only a running Argo CD can list.
    let unread: [String]
    /// The hosts that production serves.
    private(set) var production: [String]
    /// The addresses of the LAN.
    private(set) var networks: [String]
    /// The addresses for which the lab has no stand-in, each with the Applications that use it.
    let unreachable: [String: [String]]
    /// The hosts of charts and images, some with a port.
    private(set) var hosts: [String]
    /// The images in production's own registry.
    let ownImages: [String]
    /// The images in other registries that have the owner and the name of one of the repositories.
    let publishedImages: [String]
    /// The keys of each Secret, and of each path in Vault.
    let secrets: [String: [String]]
    let inVault: [String: [String]]
    let kinds: [String]
    let middlewares: [String]
    let projects: [String]
    let vaultService: String?
    let vaultFolders: [String]
    let postgresFolders: [String]
    private(set) var postgresHosts: [String]
    /// The OpenTofu roots that the lab cannot apply, each with the reason.
    let leftOut: [String: String]
    /// A made-up value for each variable without a value in the OpenTofu roots that the lab applies.
    let variables: [String: String]
    private(set) var buckets: [String]
    /// The Applications that use S3, but do not show an endpoint and a bucket.
    let unclearBuckets: [String]

    /// Reads a repository; of a file that git encrypts, the result has only the addresses of hosts and buckets.
    static func of(_ tree: WorkingTree, tools: String) async throws -> ApplicationsReading {
        var hasFiltered = false
        var reading = try await render(tree, tools: tools) {
            hasFiltered = hasFiltered || !$0.filtered.isEmpty
            return $0.withholdingAllFiltered
        }
        guard hasFiltered else { return reading }
        let unlocked = try await render(tree, tools: tools, as: \.self)
        reading.production = (reading.production + unlocked.production).distinct
        reading.networks = (reading.networks + unlocked.networks).distinct
        reading.hosts = (reading.hosts + unlocked.hosts).distinct
        reading.postgresHosts = (reading.postgresHosts + unlocked.postgresHosts).distinct
        reading.buckets = (reading.buckets + unlocked.buckets).distinct
        if reading.problems != unlocked.problems {
            reading.problems.append("that is because `init` reads the files that git encrypts as empty ones")
        }
        return reading
    }

    /// Renders a copy of a repository without a network, and repeats that whenever the result needs another clone beside it.
    ///
    /// - Parameter view: Gives the files of the repository, or of a clone, that are copied.
    private static func render(_ tree: WorkingTree, tools: String, as view: (WorkingTree) -> WorkingTree)
        async throws
        -> ApplicationsReading
    {
        let remotes = try JSONEncoder().encode(remotes(around: tree.folder))
        let name = URL(filePath: tree.folder).lastPathComponent
        var folders: Set = ["."]
        while true {
            let json = try await IsolatedAnsible.with(
                mounts: GitOps.mounts + [Mount(source: tools, target: "/tools")],
                environment: ["PYTHONPATH": "/base"], checksYAML: false,
                copy: { copy in
                    try view(tree).forReading.copy(to: copy)
                    for clone in folders where clone != "." {
                        let place = SeededClone.place(of: URL(filePath: clone).lastPathComponent)
                        try view(WorkingTree(of: "\(tree.folder)/\(clone)")).forReading.copy(
                            to: "\(copy)/\(place)")
                    }
                    try remotes.write(to: URL(filePath: "\(copy)/.remotes.json"), options: .atomic)
                },
                {
                    try await $0.output(
                        of: ["/usr/bin/python3", "-BPm", "gitops.reading", ".remotes.json", name],
                        or: "the Applications could not be read")
                })
            let reading = try JSONDecoder().decode(Self.self, from: Data(json.utf8))
            guard !folders.isSuperset(of: reading.repositories.values) else { return reading }
            folders.formUnion(reading.repositories.values)
        }
    }

    /// The remote URLs of a repository and of its sibling repositories, by relative folder, with HTTP credentials removed.
    private static func remotes(around top: String) -> [String: [String]] {
        let files = FileManager.default
        let beside = ((try? files.contentsOfDirectory(atPath: "\(top)/..")) ?? []).map { "../\($0)" }
        return (["."] + beside).filter { files.fileExists(atPath: "\(top)/\($0)/.git") }.reduce(into: [:]) {
            urls, folder in
            let lines =
                Git(in: "\(top)/\(folder)").answer(["config", "--get-regexp", #"^remote\..*\.url$"#]) ?? ""
            urls[folder] = lines.split(separator: "\n").compactMap { $0.split(separator: " ").last }.map {
                String($0).replacing(/^(https?:\/\/)[^\/]*@/) { $0.1 }
            }
        }
    }
}
