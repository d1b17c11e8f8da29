/// The fields of a cluster's objects that matter more in production than in a lab.
///
/// `Sources/Python/components/cluster_objects.py` reads them. Names are `NAMESPACE/NAME`, unless a namespace is given.
package struct ClusterObjects: Codable, Sendable {
    /// When Argo CD applies an object.
    struct SyncStep: Codable, Sendable, Comparable {
        /// -1 for a hook before the sync, and 1 for a hook after it.
        var phase = 0
        var wave = 0

        static func < (one: Self, other: Self) -> Bool { (one.phase, one.wave) < (other.phase, other.wave) }
    }

    /// A pod that has a claim among its volumes, or an object that makes such pods.
    struct User: Codable, Sendable {
        enum Kind: String, Codable, Sendable {
            case pod = "Pod"
            case cronJob = "CronJob"
            case job = "Job"
            case deployment = "Deployment"
            case statefulSet = "StatefulSet"
            case daemonSet = "DaemonSet"
        }

        var kind: Kind
        /// For a pod, the name of its workload.
        var name: String
        var replicas = 1
        var step = SyncStep()
        var hasFSGroup = false
        /// For each container that may write to the claim, the id of the user with which it starts.
        var writers: [Int]
        var initWriters: [Int] = []
    }

    struct Claim: Codable, Sendable {
        var name: String
        var storageClass: String
        /// False if the cluster has filled in its default class.
        var namesItsClass = true
        var size: String
        /// Whether several nodes may write to it.
        var isShared = false
        var accessModes: [String]?
        /// Whether a volume was made for it by hand, so that it needs no provisioner.
        var hasOwnVolume: Bool?
        var hasSelector = false
        var step = SyncStep()
        var users: [User] = []
    }

    struct StorageClass: Codable, Sendable {
        var provisioner: String
        var allowsExpansion = false
        var waitsForPod = false
    }

    struct Port: Codable, Sendable, Hashable {
        var number: Int
        var transport = "TCP"
    }

    struct LoadBalancer: Codable, Sendable {
        var name: String
        var ports: [Port]
    }

    /// Anything that a route names.
    struct Target: Codable, Sendable {
        var namespace: String?
        var name: String
        var hasPort = false
    }

    /// An Ingress, an object of one of Traefik's own kinds, or a Service with Traefik's annotations.
    struct Route: Codable, Sendable {
        var kind: String
        var namespace: String
        var name: String
        var targets: [Target]
        /// What it sets for Traefik, such as `spec.routes.priority` or the name of an annotation.
        var fields: [String]?
        /// The arguments of `Host` and `HostSNI` in its rules.
        var hosts: [String]?
    }

    enum TraefikOption: String, Codable, Sendable {
        case allowCrossNamespace, allowExternalNameServices
    }

    /// A PodDisruptionBudget.
    struct Budget: Codable, Sendable {
        var name: String
        var desiredHealthy: Int
        var expectedPods: Int
    }

    /// Whether stand-ins take the place of k3s and Longhorn.
    var isBuiltIn = true
    var claims: [Claim] = []
    var classes: [String: StorageClass] = [:]
    /// Those without a class of their own, the oldest first.
    var loadBalancers: [LoadBalancer] = []
    /// The Services of the type ExternalName.
    var externalNames: [String] = []
    var routes: [Route] = []
    /// The options that a HelmChartConfig switches on.
    var optionsOfTraefik: [TraefikOption] = []
    var budgets: [Budget] = []
}
