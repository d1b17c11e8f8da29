import DrillManifest
import Evidence
import Foundation
import Judges
package import Machines
import Provisioning
import StrictYAML
package import Surveys

extension Testbed {
    /// Surveys the lab from the operator's side and on each machine that runs.
    ///
    /// - Parameter first: The first survey of the same lab, if this is a later one.
    package func survey(of profile: Profile, withData: Bool = true, after first: LabSurvey? = nil)
        async throws -> LabSurvey
    {
        let manifest = profile.manifest
        let machines = try await sandbox.runningMachines()
        // Allow more time for a change, because its lab may hold production's data.
        let seconds = (profile.isBaseOfChange ? 240 : 60) * slowdown
        var outside = SurveyRequest(
            withData ? [.kubernetes, .vault] : [.kubernetes], in: Self.outside, seconds: seconds, after: first
        )
        outside.vault = manifest.vaultAddress
        outside.isForChange = profile.isBaseOfChange
        let settings = try profile.isBaseOfChange ? InstalledFiles(in: sandbox).atBuild() : []
        let readers: [SurveyRequest.Reader] =
            [.units, .cron, .ports, .containers, .firewall, .kubernetes, .logins]
            + (withData ? [.postgres, .mariadb, .redis, .etcd, .programs] : [])
        let requests = machines.map { machine in
            var request = SurveyRequest(readers, in: machine, seconds: seconds, after: first)
            request.sites = profile.sites
            request.programs = profile.baseline.programs(on: machine)
            request.isForChange = profile.isBaseOfChange
            return request
        }
        guard withData else {
            return LabSurvey(joining: try await ask(requests + [outside]) + [LabSurvey(running: machines)])
        }
        let answers = try await ask(requests + [outside]) { machine, own, cluster in
            var request = SurveyRequest(
                [.folders, .claims, .sqlite, .files, .mounts], in: machine, seconds: seconds, after: first)
            request.folders = manifest.dataFolders[machine] ?? []
            request.installed = manifest.installedFolders
            request.claims = cluster.volumesOfClaims
            request.isForChange = profile.isBaseOfChange
            request.settings = settings
            request.add(own)
            return request
        }
        var survey = LabSurvey(joining: answers + [LabSurvey(running: machines)])
        survey.nameWhatNoReaderReached()
        survey.noteSegments(among: try await copies(ofSegments: survey.archivedSegments, on: machines))
        return survey
    }

    /// Surveys only the claims of a cluster, and what its containers see of them.
    package func mounts(after first: LabSurvey? = nil) async throws -> LabSurvey {
        let machines = try await sandbox.runningMachines()
        let cluster = try await ask(
            SurveyRequest([.pods], in: Self.outside, seconds: 60 * slowdown, after: first))
        // Without the list of claims, each would seem to be gone.
        if let failure = cluster.unread.first { throw DrillError("this could not be read: \(failure)") }
        let requests = machines.map { machine in
            var request = SurveyRequest(
                [.claims, .sqlite, .mounts], in: machine, seconds: 60 * slowdown, after: first)
            request.claims = cluster.volumesOfClaims
            return request
        }
        return try await LabSurvey(joining: [cluster, LabSurvey(running: machines)] + ask(requests))
    }

    /// Searches each machine that runs, and Kubernetes, for some secrets.
    func places(of secrets: [String: String]) async throws -> SecretPlaces {
        guard !secrets.isEmpty else { return SecretPlaces([:]) }
        let requests = try await (sandbox.runningMachines() + [Self.outside]).map { place in
            var request = SurveyRequest(
                place == Self.outside ? [.leaksInCluster] : [.leaks, .leaksInCluster], in: place,
                seconds: 90 * slowdown)
            request.secrets = secrets
            return request
        }
        let found = LabSurvey(joining: try await ask(requests))
        if let failure = found.unread.first { throw DrillError("\(failure)") }
        return SecretPlaces(found.secretPlaces ?? [:])
    }

    /// Starts the readers on each machine, so that its first survey need not wait for that.
    func loadReaders() async {
        _ = try? await ask(sandbox.plan.machines.map { SurveyRequest([], in: $0.name, seconds: 60) })
    }

    /// The traces of all lasting files, from each machine that answers; a fault may have broken any.
    func traces(of manifest: ProfileManifest, after first: LabSurvey) async -> LabSurvey {
        await withTaskGroup(of: LabSurvey?.self) { group in
            for machine in (try? await sandbox.runningMachines()) ?? [] {
                group.addTask {
                    var request = SurveyRequest([.traces], in: machine, seconds: 45 * slowdown, after: first)
                    request.folders = manifest.dataFolders[machine] ?? []
                    request.installed = manifest.installedFolders
                    return await traces(by: request)
                }
            }
            return LabSurvey(joining: await group.reduce(into: []) { $0 += $1.map { [$0] } ?? [] })
        }
    }

    /// One machine's traces; a machine that is too slow is marked as unread, and one that is too broken gives nil.
    private func traces(by request: SurveyRequest) async -> LabSurvey? {
        do {
            let found = try await ask(request, within: .seconds(60))
            if found.unread.isEmpty {
                return LabSurvey(joining: [found, LabSurvey(running: [request.place])])
            }
            guard found.unread.contains(where: { $0.isTimeout == true }) else { return nil }
        } catch {
            guard error.isExpiredWait else { return nil }
        }
        var late = LabSurvey()
        late.unread = [
            .timeout(of: "its files", in: request.place)
        ]
        return late
    }

    static let outside = "the operator's side"

    /// The answers in the order of the requests, and after them those about the files of each machine.
    ///
    /// Files come second, because only the API knows a volume's claim, and only a server knows where its data is.
    private func ask(
        _ requests: [SurveyRequest],
        thenFiles files: ((_ machine: String, _ own: LabSurvey, _ cluster: LabSurvey) -> SurveyRequest)? = nil
    ) async throws -> [LabSurvey] {
        try await withThrowingTaskGroup(of: [Int: LabSurvey].self) { group in
            for (index, request) in requests.enumerated() {
                group.addTask { [index: try await ask(request)] }
            }
            var answers: [Int: LabSurvey] = [:]
            var waiting = Set(requests.indices.filter { requests[$0].place != Self.outside })
            while let answer = try await group.next() {
                answers.merge(answer) { $1 }
                let known = requests.indices.compactMap { answers[$0] }
                let knowsClaims = answers[requests.count - 1]?.items(.claim).isEmpty == false
                guard let files, knowsClaims || known.count == requests.count else { continue }
                for (index, own) in answers where waiting.remove(index) != nil {
                    let request = files(requests[index].place, own, LabSurvey(joining: known))
                    group.addTask { [requests.count + index: try await ask(request)] }
                }
            }
            return answers.sorted { $0.key < $1.key }.map(\.value)
        }
    }

    private func ask(_ request: SurveyRequest, within timeout: Duration? = nil) async throws -> LabSurvey {
        let printed = try await output(
            of: SurveyRequest.command, on: request.place == Self.outside ? nil : request.place,
            input: request.input(), timeout: timeout ?? .seconds(request.seconds / slowdown + 30))
        return try JSONDecoder().decode(LabSurvey.self, from: Data(printed.utf8))
    }
}

extension LabSurvey {
    fileprivate var volumesOfClaims: [String: [String: String]] {
        Dictionary(
            uniqueKeysWithValues: items(.claim).filter { !$0.about.isEmpty }.map { ($0.name, $0.about) })
    }

    fileprivate init(running machines: [String]) {
        self.init(items: machines.map { Item(.machine, $0, in: $0, states: [.runs]) })
    }
}

extension ProfileManifest {
    /// Folders that are not surveyed as data: tools, offered packages, and a built-in base's caches and claim volumes.
    fileprivate var installedFolders: [String] {
        tools.filter { !$0.libraries.isEmpty }.map { "/opt/\($0.name)" } + [DebianImage.offersFolder]
            + (base == nil ? [] : [BuiltInBase.volumes, "/var/lib/argocd-redis", "/var/lib/argocd-cache"])
    }

    /// The address of the first store that is in Vault.
    var vaultAddress: String? {
        stores.compactMap { try? $0.value.anyMapping() }.first { (try? $0["use"]?.string()) == "vault" }
            .flatMap { try? $0["address"]?.oneOrMany().first?.string() }
    }
}

extension Profile {
    /// The host names that its probes ask by HTTPS, by their ports.
    fileprivate var sites: [String: [String]] {
        let text = manifest.probes.flatMap(\.value.leaves).compactMap { try? $0.string() }.joined(
            separator: " ")
        return Dictionary(grouping: text.matches(of: /https:\/\/([a-z][\w.-]*)(?::(\d+))?/)) {
            String($0.2 ?? "443")
        }.mapValues { $0.map { String($0.1) }.distinct }
    }

    /// Adds all inputs of a quiet run besides the checkpoint; the case is the one whose backup that run takes.
    package func addSurveyInputs(to key: inout CacheKey, withBackupOf one: DrillCase?) throws {
        let keys = try manifest.document.anyMapping()
        let shared = ["probes", "stores", "data", "baseline", "gitops", "afterBoot", "operator"].compactMap {
            keys[$0]
        }
        let backup = cases.first { $0.declared == one }?.entry.backup ?? []
        key.add("manifest", string: try checks().digest(of: shared + backup))
        if isBaseOfChange { key.add("for a change", string: "") }
        // Add the deployment's inputs, because the base's checkpoint does not depend on what is deployed on it.
        try addDeployedInputs(to: &key)
    }
}
