package import DrillEngine
package import DrillManifest
import Foundation
import Machines
import StrictYAML
package import Surveys

extension Testbed {
    /// Surveys the lab from the operator's side and on each machine that runs.
    ///
    /// - Parameter earlier: A survey of the same lab, whose databases may not be open now.
    package func survey(of manifest: ProfileManifest, withData: Bool = true, after earlier: LabSurvey? = nil)
        async throws -> LabSurvey
    {
        let (machines, seconds) = (try await sandbox.runningMachines(), 60 * slowdown)
        var outside = SurveyRequest(
            withData ? [.kubernetes, .vault] : [.kubernetes], in: Self.outside, seconds: seconds)
        outside.vault = manifest.vaultAddress
        let readers: [SurveyRequest.Reader] =
            [.units, .cron, .ports, .containers, .kubernetes]
            + (withData ? [.postgres, .mariadb, .folders, .sqlite] : [])
        let inside = machines.map { machine in
            var request = SurveyRequest(readers, in: machine, seconds: seconds)
            request.folders = manifest.dataFolders[machine] ?? []
            request.databases = earlier?.items(.database).filter { $0.place == machine }.map(\.name) ?? []
            return request
        }
        let running = LabSurvey(items: machines.map { .init(.machine, $0, in: $0, states: ["runs"]) })
        var survey = LabSurvey(joining: try await [running] + ask([outside] + inside))
        guard withData else { return survey }
        // Only the API knows whose a volume is, and only a machine has its files.
        let claims = survey.items(.claim).filter { !$0.about.isEmpty }
        let ofClaims = (claims.isEmpty ? [] : machines).map { machine in
            var request = SurveyRequest([.claims], in: machine, seconds: seconds)
            request.claims = Dictionary(uniqueKeysWithValues: claims.map { ($0.name, $0.about) })
            return request
        }
        survey = LabSurvey(joining: try await [survey] + ask(ofClaims))
        survey.nameWhatNoReaderReached()
        return survey
    }

    private static let outside = "the operator's side"

    /// The answers, in the order of the requests.
    private func ask(_ requests: [SurveyRequest]) async throws -> [LabSurvey] {
        try await withThrowingTaskGroup(of: [Int: LabSurvey].self) { group in
            for (index, request) in requests.enumerated() {
                group.addTask {
                    let printed = try await output(
                        of: SurveyRequest.command, on: request.place == Self.outside ? nil : request.place,
                        input: request.input(), timeout: .seconds(90))
                    return [index: try JSONDecoder().decode(LabSurvey.self, from: Data(printed.utf8))]
                }
            }
            let answers = try await group.reduce(into: [Int: LabSurvey]()) { $0.merge($1) { $1 } }
            return requests.indices.compactMap { answers[$0] }
        }
    }
}

extension ProfileManifest {
    /// The address of the first store that is in Vault.
    fileprivate var vaultAddress: String? {
        stores.compactMap { try? $0.value.anyMapping() }.first { (try? $0["use"]?.string()) == "vault" }
            .flatMap { try? $0["address"]?.oneOrMany().first?.string() }
    }
}

extension ManifestProfile: SurveyedProfile {
    package var surveySettings: String {
        ["probes", "stores", "data"].map { (try? manifest.document.anyMapping()[$0]?.canonicalText) ?? "" }
            .joined(separator: "\n")
    }
}
