/// A Deployment, a StatefulSet or a DaemonSet, with what can break it long after its start.
package struct Workload: Codable, Sendable, Equatable {
    /// A Secret that Vault leases, and whose end restarts no pod of the workload.
    package struct Lease: Codable, Sendable, Equatable {
        let secret: String
        /// Whether a container reads it only at its start.
        ///
        /// Otherwise it is a file, which the kubelet updates.
        let isReadOnce: Bool
    }

    /// `NAMESPACE/NAME`.
    let name: String
    /// A digest of its pods' template.
    let template: String
    let leasesWithoutRestart: [Lease]
    /// The claims that only one node can have, and that an old and a new pod both need during a rolling update.
    let contestedClaims: [String]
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
