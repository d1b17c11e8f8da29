/// The services that a change has restarted or replaced, and that the base has too.
///
/// Restarting them in the base shows how long any change of them must take.
package struct PlainRestart: Sendable {
    /// A restart of some services, on one machine or from the operator's side.
    package struct Command: Sendable, Equatable {
        /// Nil for the operator's side.
        package let machine: String?
        package let words: [String]
    }

    /// The commands in their order; empty if the change has restarted nothing.
    package let commands: [Command]

    /// - Parameters:
    ///   - usersOfImages: What uses an image that the change has replaced, such as `Deployment shop/shop`.
    ///   - renewed: Further Deployments to restart, such as `shop/shop`.
    package init(from before: LabSurvey, to after: LabSurvey, usersOfImages: [String], renewed: [String] = [])
    {
        let laterByID = after.itemsByID
        func restarts(of kind: LabSurvey.Kind, by program: String, seenIn key: String) -> [Command] {
            let restarted = before.items(kind).filter { old in
                guard let new = laterByID[old.id], old.states.contains(.runs) else { return false }
                return new.states.contains(.runs) && old.about[key] != new.about[key]
            }
            return Dictionary(grouping: restarted, by: \.place).sorted { $0.key < $1.key }.map {
                machine, items in
                Command(machine: machine, words: [program, "restart"] + items.map(\.name))
            }
        }
        let workloads = Self.workloads(
            from: before, to: after, usersOfImages: usersOfImages + renewed.map { "Deployment \($0)" })
        commands =
            restarts(of: .unit, by: "systemctl", seenIn: "start")
            + restarts(of: .container, by: "docker", seenIn: "pid")
            + ["restart", "status"].flatMap { verb in
                workloads.map { Command(machine: nil, words: ["kubectl", "rollout", verb] + $0) }
            }
    }

    /// Returns each workload whose pods were replaced, as arguments of `kubectl`.
    private static func workloads(from before: LabSurvey, to after: LabSurvey, usersOfImages: [String])
        -> [[String]]
    {
        let old = before.kubernetesFields
        let new = after.kubernetesFields
        return old.keys.sorted().compactMap { object in
            guard let match = object.wholeMatch(of: /(Deployment|StatefulSet|DaemonSet) (\S+)\/(\S+)/),
                new[object] != nil
            else { return nil }
            let templates = [old, new].map { $0[object]?.filter { $0.key.hasPrefix("spec.template.") } }
            guard templates[0] != templates[1] || usersOfImages.contains(object) else { return nil }
            return ["--namespace=\(match.2)", "\(match.1.lowercased())/\(match.3)"]
        }
    }
}
