/// Something that is wrong in any cluster, although its Applications are healthy.
///
/// A loss, such as a deleted claim, may be meant. It is left to the survey and the questions.
package enum ClusterFault: Codable, Sendable, Hashable {
    case disabledRoute(rule: String, error: String)
    /// An Ingress or an IngressRoute leads to a port that no Service has.
    case missingPort(kind: String, route: String, service: String, port: String)
    /// Only some of the `count` pods behind a Service take connections.
    case refusingPods(service: String, port: Int, count: Int, refusing: [String])
    /// The pods behind a page give different statuses.
    case differingPods(page: String, statuses: [Int])
    /// The pod of a CronJob needs an object that does not exist or, unless `key` is empty, a key that it lacks.
    case stuckJob(job: String, kind: String, name: String, key: String)
    /// CoreDNS does not start with the ConfigMap `coredns-custom`.
    case refusedDNS(error: String)

    /// What `Sources/Python/gitops/faults.py` prints.
    package struct Reading: Decodable, Sendable {
        package let all: [ClusterFault]
        /// For how many seconds the routes are known to have been as they are.
        package let ageOfRoutes: Double
    }

    package var isDisabledRoute: Bool { if case .disabledRoute = self { true } else { false } }

    /// Whether no wait can end it.
    package var isFinal: Bool { if case .refusedDNS = self { true } else { false } }

    var isStuckJob: Bool { if case .stuckJob = self { true } else { false } }

    /// Whether both are one fault, which may have outlasted its pods.
    func isSame(as other: ClusterFault) -> Bool {
        switch (self, other) {
        case (
            .refusingPods(let service, let port, _, _), .refusingPods(let otherService, let otherPort, _, _)
        ):
            service == otherService && port == otherPort
        case (.differingPods(let page, _), .differingPods(let otherPage, _)): page == otherPage
        default: self == other
        }
    }

    package var sentence: String {
        switch self {
        case .disabledRoute(let rule, let error):
            // Traefik names a middleware or a service with its provider.
            "Traefik has disabled the route \(rule): \(error)"
                + (error.contains("@") ? "; if production has it, add it to stand-ins.yml" : "")
        case .missingPort(let kind, let route, let service, let port):
            "\(kind) \(route) names port \(port) of Service \(service), which does not exist"
        case .refusingPods(let service, let port, let count, let refusing):
            "port \(port) of Service \(service) leads to \(count) pods, and is refused by "
                + "\(refusing.joined(separator: ", ")); check its selector and the pods' labels"
        case .differingPods(let page, let statuses):
            "\(page) answers \(statuses.map(String.init).joined(separator: " and ")) in turn, so its pods differ"
        case .stuckJob(let job, let kind, let name, let key):
            "CronJob \(job) cannot start its pod: \(kind) \(name) "
                + (key.isEmpty ? "does not exist" : "has no key \(key)")
        case .refusedDNS(let error):
            "CoreDNS refuses the ConfigMap coredns-custom, so the cluster has no DNS after its next start: \(error)"
        }
    }
}
