import Boundary
import DrillManifest
import Foundation
import LabInfrastructure

/// What a repository's Argo CD Applications deploy and need, as `Sources/Python/gitops/reading` finds it.
struct ApplicationsReading: Decodable {
    let roots: [String]
    /// If there is no root, an Application for each chart, as YAML.
    let ofCharts: String
    /// Places with Applications that the roots do not reach.
    let otherRoots: [String]
    let namespace: String
    /// The folder of each URL.
    let repositories: [String: String]
    /// The URLs of repositories of which there is no clone, and which can be downloaded.
    let foreign: [String]
    /// Those that cannot, because they are in production or need SSH.
    let toClone: [String]
    let deployed: [String]
    /// The reason for each name.
    let skip: [String: String]
    /// The parts of deployed Applications that would be skipped if they were alone, each with the reason.
    let doubtful: [String: String]
    /// What could not be read, each with its file.
    let problems: [String]
    /// ApplicationSets whose Applications only Argo CD can tell.
    let unread: [String]
    /// The hosts that production serves.
    let production: [String]
    /// The addresses of the LAN.
    let networks: [String]
    /// Those for which the lab has nothing, with the Applications that name each.
    let unreachable: [String: [String]]
    /// The hosts of charts and images, some with a port.
    let hosts: [String]
    /// The images in production's own registry.
    let ownImages: [String]
    /// The keys of each Secret, and of each path in Vault.
    let secrets: [String: [String]]
    let inVault: [String: [String]]
    let kinds: [String]
    let middlewares: [String]
    let projects: [String]
    let vaultService: String?
    let vaultFolders: [String]
    let postgresFolders: [String]
    let postgresHosts: [String]
    /// The reason for each OpenTofu root that the lab cannot apply.
    let leftOut: [String: String]
    /// A value for each variable of the other roots that has none.
    let variables: [String: String]
    let buckets: [String]
    /// The Applications that use S3, but do not show an endpoint and a bucket.
    let unclearBuckets: [String]

    /// Renders a copy of a repository without a network, again whenever that names a further clone beside it.
    static func of(_ tree: WorkingTree, tools: String) async throws -> ApplicationsReading {
        let remotes = try JSONEncoder().encode(remotes(around: tree.folder))
        let name = URL(filePath: tree.folder).lastPathComponent
        var folders: Set = ["."]
        while true {
            let json = try await IsolatedAnsible.with(
                mounts: GitOps.mounts + [Mount(source: tools, target: "/tools")],
                environment: ["PYTHONPATH": "/base"],
                copy: { copy in
                    try tree.copy(to: copy)
                    for clone in folders where clone != "." {
                        let place = SeededClone.place(of: URL(filePath: clone).lastPathComponent)
                        try WorkingTree(of: "\(tree.folder)/\(clone)").copy(to: "\(copy)/\(place)")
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

    /// The URLs of a repository and of those beside it, by their relative folders, and without logins for HTTP.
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
