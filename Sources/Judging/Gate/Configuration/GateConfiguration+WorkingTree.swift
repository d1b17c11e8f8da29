import DrillManifest
import Foundation
import Runbooks

extension GateConfiguration {
    /// Returns the first error in a project's rules, policy, map or `parity.yml` files; nil if all can be read.
    package static func problem(in project: String) -> String? {
        do throws(GateError) {
            _ = try GateConfiguration(in: project)
            return nil
        } catch {
            return error.description
        }
    }

    /// Returns hints about the change classes for which a project's policy should require `Apply`.
    package static func omissions(in project: String) -> [String] {
        guard let configuration = try? GateConfiguration(in: project) else { return [] }
        let classes = Set(configuration.rules.rules.flatMap(\.classes))
        return configuration.unappliedClasses(among: classes)
    }

    /// Explains each workflow of a project's repository that the gate refuses.
    package static func refusedWorkflows(in repository: String, of project: String) -> [String] {
        let granted = (try? GateConfiguration(in: project))?.policy.granted(at: Date()) ?? []
        return Workflows(in: repository).objections(besides: granted)
    }

    private init(in project: String) throws(GateError) {
        try self.init { path throws(GateError) in
            guard let text = try? String(contentsOfFile: "\(project)/\(path)", encoding: .utf8) else {
                throw GateError("there is no \(path)")
            }
            return text
        }
    }
}
