package import DrillEngine
import DrillManifest
import Evidence
import Foundation
import Judges
package import Machines
import StrictYAML
package import Surveys

extension Testbed {
    /// Surveys the lab from the operator's side and on each machine that runs.
    ///
    /// - Parameter first: The first survey of the same lab, if this is a later one.
    package func survey(of profile: ManifestProfile, withData: Bool = true, after first: LabSurvey? = nil)
        async throws -> LabSurvey
    {
        let manifest = profile.manifest
        let (machines, seconds) = (try await sandbox.runningMachines(), 60 * slowdown)
        var outside = SurveyRequest(
            withData ? [.kubernetes, .vault] : [.kubernetes], in: Self.outside, seconds: seconds, after: first
        )
        outside.vault = manifest.vaultAddress
        let readers: [SurveyRequest.Reader] =
            [.units, .cron, .ports, .containers, .firewall, .kubernetes]
            + (withData ? [.postgres, .mariadb, .redis, .etcd, .programs] : [])
        let requests = machines.map { machine in
            var request = SurveyRequest(readers, in: machine, seconds: seconds, after: first)
            request.programs = profile.baseline.programs(on: machine)
            return request
        }
        let answers = try await ask(requests + [outside])
        var survey = LabSurvey(joining: answers + [LabSurvey(running: machines)])
        guard withData else { return survey }
        // Files come second. Only the API knows whose a volume is, and only a server knows where its data is.
        let claims = survey.items(.claim).filter { !$0.about.isEmpty }
        let ofFiles = zip(machines, answers).map { machine, answer in
            var request = SurveyRequest(
                [.folders, .claims, .sqlite, .files], in: machine, seconds: seconds, after: first)
            (request.folders, request.installed) = (
                manifest.dataFolders[machine] ?? [], manifest.installedFolders
            )
            request.claims = Dictionary(uniqueKeysWithValues: claims.map { ($0.name, $0.about) })
            request.add(answer)
            return request
        }
        survey = LabSurvey(joining: try await [survey] + ask(ofFiles))
        survey.nameWhatNoReaderReached()
        return survey
    }

    /// The traces of all lasting files, from each machine that answers; a fault may have broken any.
    func traces(of manifest: ProfileManifest, after first: LabSurvey) async -> LabSurvey {
        await withTaskGroup(of: LabSurvey?.self) { group in
            for machine in (try? await sandbox.runningMachines()) ?? [] {
                group.addTask {
                    var request = SurveyRequest([.traces], in: machine, seconds: 45 * slowdown, after: first)
                    (request.folders, request.installed) = (
                        manifest.dataFolders[machine] ?? [], manifest.installedFolders
                    )
                    return await traces(by: request)
                }
            }
            return LabSurvey(joining: await group.reduce(into: []) { $0 += $1.map { [$0] } ?? [] })
        }
    }

    /// A machine that is too slow is named as unread; nil for one that is too broken to be asked.
    private func traces(by request: SurveyRequest) async -> LabSurvey? {
        do {
            let found = try await ask(request, within: .seconds(60))
            if found.unread.isEmpty {
                return LabSurvey(joining: [found, LabSurvey(running: [request.place])])
            }
            guard found.unread.contains(where: { $0.reason == LabSurvey.Unread.timedOut }) else { return nil }
        } catch {
            guard error.isExpiredWait else { return nil }
        }
        var late = LabSurvey()
        late.unread = [
            .init(place: request.place, what: "its files", kinds: [], reason: LabSurvey.Unread.timedOut)
        ]
        return late
    }

    private static let outside = "the operator's side"

    /// The answers, in the order of the requests.
    private func ask(_ requests: [SurveyRequest]) async throws -> [LabSurvey] {
        try await withThrowingTaskGroup(of: [Int: LabSurvey].self) { group in
            for (index, request) in requests.enumerated() {
                group.addTask { [index: try await ask(request, within: .seconds(90))] }
            }
            let answers = try await group.reduce(into: [Int: LabSurvey]()) { $0.merge($1) { $1 } }
            return requests.indices.compactMap { answers[$0] }
        }
    }

    private func ask(_ request: SurveyRequest, within timeout: Duration) async throws -> LabSurvey {
        let printed = try await output(
            of: SurveyRequest.command, on: request.place == Self.outside ? nil : request.place,
            input: request.input(), timeout: timeout)
        return try JSONDecoder().decode(LabSurvey.self, from: Data(printed.utf8))
    }
}

extension LabSurvey {
    fileprivate init(running machines: [String]) {
        self.init(items: machines.map { Item(.machine, $0, in: $0, states: [.runs]) })
    }
}

extension ProfileManifest {
    /// The folders of its tools, and those of a built-in base that have caches or are read as claims.
    fileprivate var installedFolders: [String] {
        tools.filter { !$0.libraries.isEmpty }.map { "/opt/\($0.name)" }
            + (base == nil ? [] : [BuiltInBase.volumes, "/var/lib/argocd-redis"])
    }

    /// The address of the first store that is in Vault.
    fileprivate var vaultAddress: String? {
        stores.compactMap { try? $0.value.anyMapping() }.first { (try? $0["use"]?.string()) == "vault" }
            .flatMap { try? $0["address"]?.oneOrMany().first?.string() }
    }
}

extension ManifestProfile: SurveyedProfile {
    package var judgesBySurvey: Bool { manifest.version.judgesBySurvey }

    package func addSurveyInputs(to key: inout CacheKey, withBackupOf one: DrillCase?) throws {
        let keys = try manifest.document.anyMapping()
        let shared = ["probes", "stores", "data", "baseline", "gitops", "afterBoot", "operator"].compactMap {
            keys[$0]
        }
        let backup = cases.first { $0.declared == one }?.entry.backup ?? []
        key.add("manifest", string: try checks().digest(of: shared + backup))
        // The base's checkpoint has nothing of what is deployed on it.
        try addDeployedInputs(to: &key)
    }
}
