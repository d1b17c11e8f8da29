import Foundation
import Runbooks

extension GateConfiguration {
    /// Why the gate could not decide by a project's rules, policy, map and parity manifests; nil if it could.
    package static func problem(in project: String) -> String? {
        do throws(GateError) {
            _ = try GateConfiguration(in: project)
            return nil
        } catch {
            return error.description
        }
    }

    /// What a project's policy leaves out, and how to add it.
    package static func omissions(in project: String) -> [String] {
        guard let configuration = try? GateConfiguration(in: project) else { return [] }
        return configuration.unappliedClasses(among: Set(configuration.rules.rules.flatMap(\.classes)))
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
