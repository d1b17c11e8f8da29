import Basics

/// What works in a changed lab, but not on several nodes, or not with the defaults of k3s and Longhorn.
struct Hazards: Sendable {
    struct Hazard: Sendable {
        /// If the base has a hazard with the same key, production has shown that it copes with this one.
        let key: String
        /// The entry of `--may-differ`, without its place.
        let label: String
        let detail: String
        /// What the user must find out, if production may well cope with it.
        var question: String?

        var isInBase = false
    }

    let all: [Hazard]

    var new: [Hazard] { all.filter { !$0.isInBase } }

    init(of objects: ClusterObjects, since base: ClusterObjects) {
        let known = Set(base.hazards(since: nil).map(\.key))
        all = objects.hazards(since: base).map { found in
            var hazard = found
            hazard.isInBase = known.contains(found.key)
            return hazard
        }
    }
}

extension ClusterObjects {
    fileprivate typealias Hazard = Hazards.Hazard

    /// One hazard for each label; `base` is nil if this is the base.
    fileprivate func hazards(since base: ClusterObjects?) -> [Hazard] {
        var found = secondWriters + blockedDrains
        if isBuiltIn {
            found += closedVolumes(isBase: base == nil) + refusedClaims
            if let base { found += grownClaims(since: base) + earlyClaims(since: base) }
            found += takenPorts + routesBeyondDefaults + routesBeyondVersion
        }
        return found.map(\.label).distinct.compactMap { label in found.last { $0.label == label } }
    }

    /// The class in production: Longhorn makes its own the default, and the lab's default is always `local-path`.
    private func storageClass(of claim: Claim) -> String {
        let hasLabsDefault = claim.storageClass == "local-path" && !claim.namesItsClass
        return hasLabsDefault && claims.contains { isLonghorn($0.storageClass) }
            ? "longhorn" : claim.storageClass
    }

    private enum Provisioner: String {
        case localPath = "rancher.io/local-path"
        case longhorn = "driver.longhorn.io"

        var accessModes: [String] {
            ["ReadWriteOnce", "ReadWriteOncePod"] + (self == .longhorn ? ["ReadWriteMany"] : [])
        }
    }

    /// Longhorn makes two classes by itself, so the lab has no object of them.
    private func provisioner(of storageClass: String) -> Provisioner? {
        if let known = classes[storageClass] { return Provisioner(rawValue: known.provisioner) }
        return ["longhorn", "longhorn-static"].contains(storageClass) ? .longhorn : nil
    }

    private func isLonghorn(_ storageClass: String) -> Bool { provisioner(of: storageClass) == .longhorn }

    /// Neither provisioner takes a selector.
    private var refusedClaims: [Hazard] {
        claims.filter { $0.hasOwnVolume == false }.flatMap { claim -> [Hazard] in
            let own = storageClass(of: claim)
            guard let provisioner = provisioner(of: own) else { return [] }
            let modes = (claim.accessModes ?? []).filter { !provisioner.accessModes.contains($0) }
            return (modes + (claim.hasSelector ? ["selector"] : [])).map { refused in
                Hazard(
                    key: "\(refused) of class \(own)", label: "\(refused) of claim \(claim.name)",
                    detail: "is refused by the class \(own), so the claim stays pending")
            }
        }
    }

    /// A new disk of Longhorn belongs to root.
    ///
    /// A shared volume is open to all.
    private func closedVolumes(isBase: Bool) -> [Hazard] {
        claims.filter { isLonghorn(storageClass(of: $0)) && !$0.isShared }.flatMap { claim in
            let withoutRoot = claim.users.filter { user in
                [.pod, .cronJob].contains(user.kind) && user.writers.contains { $0 != 0 }
            }
            // However the base has got the right to write, production's volume has kept it.
            return withoutRoot.filter { isBase || !($0.hasFSGroup || $0.initWriters.contains(0)) }.map {
                Hazard(
                    key: "owner of \(claim.name)", label: "owner of claim \(claim.name)",
                    detail: "is root on Longhorn, so \($0.name) cannot write there without `fsGroup`")
            }
        }
    }

    private func grownClaims(since base: ClusterObjects) -> [Hazard] {
        claims.compactMap { claim in
            let own = storageClass(of: claim)
            let hasOtherSize = base.claims.contains { $0.name == claim.name && $0.size != claim.size }
            guard hasOtherSize, classes[own]?.allowsExpansion == false else { return nil }
            return Hazard(
                key: "size of \(claim.name)", label: "size of claim \(claim.name)",
                detail: "cannot become \(claim.size), since the class \(own) allows no expansion")
        }
    }

    private func earlyClaims(since base: ClusterObjects) -> [Hazard] {
        claims.compactMap { claim in
            let own = storageClass(of: claim)
            let waitsForPod = (own == "local-path" || classes[own]?.waitsForPod == true) && !claim.hasSelector
            let isNew = !base.claims.contains { $0.name == claim.name }
            let firstPod = claim.users.filter { ![.pod, .cronJob].contains($0.kind) }.map(\.step).min()
            guard waitsForPod, isNew, claim.step < firstPod ?? SyncStep() else { return nil }
            return Hazard(
                key: "wave of \(claim.name)", label: "wave of claim \(claim.name)",
                detail: "comes before that of its pods, so the sync never ends: \(own) waits for a first pod")
        }
    }

    /// A cluster that has such a conflict already does not use ServiceLB, so all have one key.
    private var takenPorts: [Hazard] {
        var owners = [Port(number: 80): "Traefik", Port(number: 443): "Traefik"]
        return loadBalancers.flatMap { service in
            service.ports.compactMap { port in
                let owner = owners[port] ?? service.name
                owners[port] = owner
                guard owner != service.name else { return nil }
                return Hazard(
                    key: "ServiceLB", label: "load balancer of Service \(service.name)",
                    detail: "stays pending on k3s, since \(owner) has port \(port.number) on every node")
            }
        }
    }

    /// Each needs one option of Traefik, which applies to all routes of its provider.
    private var routesBeyondDefaults: [Hazard] {
        routes.flatMap { route in
            route.targets.compactMap { target in
                guard let (option, reason) = option(for: target, of: route),
                    !optionsOfTraefik.contains(option)
                else { return nil }
                return Hazard(
                    key: "\(route.kind == "Ingress" ? "Ingress" : "CRD") \(option)",
                    label: "\(route.kind) \(route.namespace)/\(route.name)",
                    detail: "\(reason); k3s's Traefik drops such a route unless `\(option)` is set")
            }
        }
    }

    private var routesBeyondVersion: [Hazard] {
        routes.flatMap { route in
            route.needsOfNewerTraefik.map { need in
                Hazard(
                    key: "Traefik \(need)",
                    label: "\(need) of \(route.kind) \(route.namespace)/\(route.name)",
                    detail: "works with the lab's Traefik 3.7, but not with the 3.5.1 of k3s 1.34.3",
                    question: "Check that production's Traefik has this")
            }
        }
    }

    private func option(for target: Target, of route: Route) -> (TraefikOption, reason: String)? {
        let namespace = target.namespace ?? route.namespace
        let name = "\(namespace)/\(target.name)"
        if namespace != route.namespace {
            return (.allowCrossNamespace, "names \(name) in another namespace")
        }
        if target.name.hasSuffix("@kubernetescrd") {
            return (.allowCrossNamespace, "names \(target.name) in another namespace")
        }
        guard target.hasPort, externalNames.contains(name) else { return nil }
        return (.allowExternalNameServices, "leads to \(name), which is an ExternalName")
    }

    /// The scheduler keeps all pods of such a claim on the node that has its volume.
    private func isOnOneNode(_ claim: Claim) -> Bool {
        let provisioner = classes[storageClass(of: claim)]?.provisioner
        return [Provisioner.localPath.rawValue, "kubernetes.io/no-provisioner"].contains(provisioner)
    }

    /// Different workloads may share a node's own volume, as an app and its helper do.
    private var secondWriters: [Hazard] {
        claims.filter { !$0.isShared }.compactMap { claim in
            let writers = claim.users.filter {
                [.deployment, .statefulSet, .daemonSet].contains($0.kind) && !$0.writers.isEmpty
            }
            let count = writers.map(\.replicas).reduce(0, +)
            guard isOnOneNode(claim) ? writers.contains(where: { $0.replicas > 1 }) : count > 1 else {
                return nil
            }
            let names = writers.map(\.name).joined(separator: " and ")
            return Hazard(
                key: "writers of \(claim.name)", label: "claim \(claim.name)",
                detail: "is written by \(count) pods of \(names), but only one node can have it. "
                    + "A pod on another node never starts, and two on the same node may damage the data")
        }
    }

    private var blockedDrains: [Hazard] {
        budgets.filter { $0.expectedPods > 0 && $0.desiredHealthy >= $0.expectedPods }.map { budget in
            let label = "PodDisruptionBudget \(budget.name)"
            return Hazard(
                key: label, label: label,
                detail: "lets none of its pods go, so no node with one of them can be drained")
        }
    }
}
