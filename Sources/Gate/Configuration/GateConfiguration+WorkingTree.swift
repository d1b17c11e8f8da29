import Foundation

extension GateConfiguration {
    /// Why the gate could not decide by a project's rules, policy, map and parity manifests; nil if it could.
    package static func problem(in project: String) -> String? {
        do throws(GateError) {
            _ = try GateConfiguration { path throws(GateError) in
                guard let text = try? String(contentsOfFile: "\(project)/\(path)", encoding: .utf8) else {
                    throw GateError("there is no \(path)")
                }
                return text
            }
            return nil
        } catch {
            return error.description
        }
    }
}
