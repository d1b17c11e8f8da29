import DrillManifest
import Provisioning
import StrictYAML

/// The texts that `drillctl init` writes and prints for a repository of Argo CD Applications.
struct GitOpsDraft {
    let folder: String
    let reading: ApplicationsReading
    var base = BuiltInBase.oneNode
    var runbook: String?
    var images = ImagesDraft()
    /// The files of the repository.
    var paths: [String] = []

    private static let applicationsFile = "applications.yaml"

    /// The lines under `runbook`.
    static func settings(ofRunbook path: String) -> [String] {
        [
            "path: \(YAMLText.quoted(path))", "reading: wide",
            "shell: as typed  # As in a terminal. With `strict`, each failed command fails the drill.",
        ]
    }

    private var roots: [String] { reading.roots + applications.map { "\(folder)/\($0.name)" } }

    /// Production's images that are not built.
    private var archived: [String] { reading.ownImages.filter { !images.builds($0) } }

    private var downloadHosts: [String] {
        (reading.hosts + (images.registries + images.packageHosts).filter { !isProductions($0) }).distinct
    }

    private func isProductions(_ registry: String) -> Bool {
        let host = String(registry.prefix { $0 != ":" })
        return (reading.production + reading.networks).contains {
            ProfileManifest.DownloadsEntry.matches($0, host)
        }
    }

    /// The file that stands in for production's Applications, if the repository has only charts.
    var applications: [(name: String, text: String)] {
        let head =
            "# How the lab deploys your charts. Put the values that production sets under `valuesObject`.\n"
        return reading.ofCharts.isEmpty ? [] : [(Self.applicationsFile, head + reading.ofCharts)]
    }

    var manifest: String {
        var gitOps = Self.mapping("repositories", Self.entries(reading.repositories))
        gitOps.append("roots: \(YAMLText.list(roots))")
        if reading.namespace != "argocd" {
            gitOps.append("namespace: \(YAMLText.quoted(reading.namespace))")
        }
        gitOps += Self.mapping("skip", Self.entries(reading.skip))
        let service = reading.vaultService.map { ["service: \($0)"] } ?? []
        gitOps += Self.mapping("vault", service + Self.list("apply", reading.vaultFolders))
        gitOps += Self.mapping(
            "postgres",
            Self.list("hosts", reading.postgresHosts) + Self.list("apply", reading.postgresFolders))
        let hosts = downloadHosts.filter { !$0.contains(":") && $0.contains(where: \.isLetter) }
        let sets = hosts.map { HostSet(having: $0)?.rawValue ?? $0 }.distinct
        let lines: [[String]] = [
            [
                "# yaml-language-server: $schema=profile.schema.json",
                "# A cluster whose Argo CD deploys your working tree. Start it with `drillctl watch`.",
                "schema: 4", "root: ../..", "base: \(base)  # one-node or three-nodes",
            ],
            Self.mapping("gitops", gitOps),
            images.manifest,
            Self.mapping("runbook", runbook.map(Self.settings(ofRunbook:)) ?? []),
            [GateDraft.fidelityGates(for: paths, in: folder, hasPlays: false)],
            reading.buckets.isEmpty
                ? []
                : ["# The sandbox has a bucket of its own under each URL."]
                    + Self.list("buckets", reading.buckets),
            ["# What no sandbox may reach\(sets.isEmpty ? "" : ", whatever `downloads` lists")."]
                + Self.mapping(
                    "production",
                    ["networks: \(YAMLText.list(reading.networks))"]
                        + Self.list("names", reading.production)),
            sets.isEmpty
                ? ["# The lab reaches no host outside. To allow one, add `downloads: {hosts: [NAME]}`."]
                : ["# The lab reaches only the hosts under `downloads`. Remove any that is production's."]
                    + Self.mapping("downloads", Self.list("hosts", sets)),
        ]
        return lines.filter { !$0.isEmpty }.map { $0.joined(separator: "\n") + "\n" }.joined(separator: "\n")
    }

    var standIns: String {
        func values(_ keys: [String: [String]]) -> String {
            keys.sorted { $0.key < $1.key }.map { place, keys in
                let pairs = keys.map { "\(YAMLText.quoted($0)): \(Self.standIn(for: $0, among: keys))" }
                    .joined(separator: ", ")
                return "\n  \(YAMLText.quoted(place)): {\(pairs)}"
            }.joined()
        }
        let variables = Self.entries(reading.variables).map { "\n  \($0)" }.joined()
        let images = archived.map { "#   \($0)\n" }.joined()
        let saving =
            "\n# The images of production's registry. Save your build of each to \(GitOps.imagesFolder)/NAME.tar.\n"
        let delivery =
            reading.kinds.contains { $0.hasPrefix("secrets.hashicorp.com/") }
            ? "\n# Those of the Vault Secrets Operator are an exception: a stand-in delivers their static and dynamic Secrets."
            : ""
        return """
            # What only production has. Commit this file, and put no real secret into it.

            # Secrets, as NAMESPACE/NAME.
            secrets:\(values(reading.secrets))

            # Values in the lab's Vault, as MOUNT/PATH.
            vault:\(values(reading.inVault))

            # Variables of the OpenTofu roots. The password of PostgreSQL's user `postgres` is `stand-in` too.
            variables:\(variables)

            # Kinds whose operator is not deployed. Their objects are accepted, do nothing, and count as healthy.\(delivery)
            kinds:\(reading.kinds.map { "\n  - \($0)" }.joined())

            # Middlewares and TLS options of production's Traefik that are in no repository. These let every request pass.
            middlewares: \(YAMLText.list(reading.middlewares))

            # AppProjects that allow everything, until Argo CD deploys yours.
            projects: \(YAMLText.list(reading.projects))

            """ + (images.isEmpty ? "" : saving + images)
    }

    var result: NewProject.Result {
        func line(_ words: String, _ names: [String]) -> [String] {
            names.isEmpty ? [] : ["\(words): \(names.joined(separator: ", "))"]
        }
        let choices: [[String]] = [
            line("roots", roots), line("  or, under gitops.roots", reading.otherRoots),
            reading.repositories.sorted(by: <).map { "repository: \($0) is \($1)" },
            line("to deploy", reading.deployed),
            reading.skip.sorted(by: <).map { "skipped: \($0), because \($1)" },
            line("PostgreSQL", reading.postgresHosts), line("applied to PostgreSQL", reading.postgresFolders),
            line("applied to Vault", reading.vaultFolders),
            reading.leftOut.sorted(by: <).map { "not applied: \($0), because \($1)" },
            images.choices, line("buckets", reading.buckets), line("runbook", [runbook].compactMap(\.self)),
        ]
        let notes: [[String]] = [
            reading.problems,
            reading.problems.isEmpty
                ? []
                : ["the draft lacks whatever those files need; correct them, and run `drillctl init` again"],
            reading.doubtful.sorted(by: <).map {
                "\($0), which alone would be skipped, because \($1); if it stays unhealthy, add it to `gitops.skip`"
            },
            reading.unreachable.sorted { $0.key < $1.key }.map {
                "no sandbox reaches \($0), so what needs it cannot become healthy: \($1.joined(separator: ", "))"
            },
            line(
                "these use S3, so add the endpoint and the name of their bucket to `buckets`",
                reading.unclearBuckets),
            line(
                "no sandbox can download these, so clone them beside this repository, and run `drillctl init` again",
                reading.toClone),
            line(
                "these have no clone beside this repository, so Argo CD has to download them", reading.foreign
            ),
            line(
                "only Argo CD can list the Applications in these, so check `gitops.skip` yourself",
                reading.unread),
            line(
                "add these to `downloads.mirrors`, unless they are production's",
                downloadHosts.filter { $0.contains(":") || !$0.contains(where: \.isLetter) }),
            line(
                "these images are production's, so `docker save` yours to \(folder)/\(GitOps.imagesFolder)/NAME.tar",
                archived),
            images.questions,
            line(
                "no sandbox reaches production's registry, so give a Dockerfile's `FROM` a public name in place of",
                images.registries.filter(isProductions)),
            ["to draft drills, run `drillctl up`, and then `drillctl init` again"],
        ]
        return NewProject.Result(choices: choices.flatMap(\.self), notes: notes.flatMap(\.self))
    }

    /// An app may refuse to sign with a short key.
    ///
    /// Passwords and the keys of a bucket must be those of the lab's servers.
    static func standIn(for key: String, among keys: [String]) -> String {
        let signs = key.contains(/(?i)secret/) && !key.contains(/(?i)pass/)
        let isOfBucket = keys.contains { $0.contains(/(?i)access|id$|user/) }
        return signs && !isOfBucket
            ? "stand-in-for-a-key-that-has-to-be-as-long-as-64-characters-01234" : "stand-in"
    }

    private static func mapping(_ key: String, _ lines: [String]) -> [String] {
        lines.isEmpty ? [] : ["\(key):"] + lines.map { "  \($0)" }
    }

    private static func list(_ key: String, _ items: [String]) -> [String] {
        items.isEmpty ? [] : ["\(key): \(YAMLText.list(items))"]
    }

    private static func entries(_ values: [String: String]) -> [String] {
        values.sorted(by: <).map { "\($0): \(YAMLText.quoted($1))" }
    }
}
