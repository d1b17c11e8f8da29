import Basics

/// A Deployment, a StatefulSet or a DaemonSet, with what can break it long after its start.
package struct Workload: Codable, Sendable, Equatable {
    /// A Secret that Vault leases, and whose end restarts no pod of the workload.
    package struct Lease: Codable, Sendable, Equatable {
        let secret: String
        /// Whether a container reads it only at its start.
        ///
        /// Otherwise it is a file, which the kubelet updates.
        let isReadOnce: Bool
        /// Whether an annotation asks a controller such as Reloader to restart the pods.
        var hasReloader: Bool?
    }

    /// `NAMESPACE/NAME`.
    let name: String
    /// A digest of its pods' template.
    let template: String
    let leasesWithoutRestart: [Lease]
    /// The claims that only one node can have, and that an old and a new pod both need during a rolling update.
    let contestedClaims: [String]

    func secret(of lease: Lease) -> String { "\(name.prefix { $0 != "/" })/\(lease.secret)" }
}

/// The workloads before and after a change, and the probes that were tried in its new containers.
package struct WorkloadRecord: Codable, Sendable {
    /// One liveness or startup probe of a running container.
    package struct Trial: Codable, Sendable, Equatable {
        /// Such as `liveness probe of shop/shop`.
        package let name: String
        /// Why it has not succeeded; nil if it has.
        let error: String?
        /// False for a kind of probe that cannot be sent.
        let wasTried: Bool

        package var hasFailed: Bool { wasTried && error != nil }

        package init(name: String, error: String?, wasTried: Bool = true) {
            self.name = name
            self.error = error
            self.wasTried = wasTried
        }
    }

    /// What happened when a lease was ended, and the operator then delivered a new one.
    package enum Rotation: Codable, Sendable, Equatable {
        case recovered
        case staysBroken(String)
        /// No probe and no page has failed meanwhile, so they may not use the lease.
        case unnoticed
        case notTried(String)
    }

    let before: [Workload]
    /// The ids of the containers that ran before the change.
    package let oldContainers: Set<String>
    package var after: [Workload]?
    package var trials: [Trial] = []
    /// Nil in a record of version 1.8 or older.
    package var trialsOfBase: [Trial]?
    /// Nil in a record of version 1.9 or older.
    package var objectsBefore: ClusterObjects?
    package var objectsAfter: ClusterObjects?
    /// The faults of routes and Services when the rollout ended; nil unless the lab is a built-in cluster.
    package var faults: ClusterFaults?
    /// Whether an old container has a probe.
    package var hasUntriedProbes: Bool?
    package var wait: Objection.Wait?
    /// By the Secret's `NAMESPACE/NAME`.
    package var rotations: [String: Rotation]?

    /// The Secrets of the new leases that an app must read again by itself, as `NAMESPACE/NAME`.
    package var secretsToRotate: [String] {
        (after ?? []).flatMap { workload in
            workload.leasesWithoutRestart.filter {
                !$0.isReadOnce && $0.hasReloader != true && !isOld($0, of: workload)
            }
            .map(workload.secret)
        }.distinct
    }

    func isOld(_ lease: Workload.Lease, of workload: Workload) -> Bool {
        before.contains { $0.name == workload.name && $0.leasesWithoutRestart.contains(lease) }
    }

    /// The probes that fail or cannot be sent even without the change.
    package var probesBrokenInBase: [String] { (trialsOfBase ?? []).filter { $0.error != nil }.map(\.name) }

    /// What works in the changed lab and not in production; nil unless both labs were read.
    var hazards: Hazards? {
        guard let objectsBefore, let objectsAfter else { return nil }
        return Hazards(of: objectsAfter, since: objectsBefore)
    }

    package init(before: [Workload], oldContainers: Set<String>) {
        self.before = before
        self.oldContainers = oldContainers
    }
}
