/// The apps of a cluster, if their own objects and images are all that a change has touched.
///
/// No boot depends on such a change, and it affects no job of another app. Anything that another namespace can use, or
/// that is not known to be an app's own object, counts as more than that. An image may have users in any namespace.
package struct ChangedApps: Codable, Sendable, Equatable {
    package let namespaces: [String]
    /// The workloads whose pods may start differently, as `NAMESPACE/NAME`.
    package let deployments: [String]
    /// Whether a migration has run too; no boot depends on its tables, but any job may read them.
    private let hasMigrated: Bool?

    /// Returns nil if the change reaches further, or has removed something.
    ///
    /// - Parameter usersOfImages: What uses an image that the change has replaced, such as `CronJob shop/backup`.
    package init?(_ effects: HarmlessEffects, usersOfImages: [String] = []) {
        guard effects.last.unread.isEmpty, effects.leavesMachinesAlone else { return nil }
        let cluster = Cluster(before: effects.first.kubernetesFields, after: effects.last)
        var namespaces: Set<String> = []
        var deployments: Set<String> = []
        let all = effects.withoutNewTags(of: usersOfImages)
        hasMigrated = all.contains(where: effects.isOfMigration) ? true : nil
        for effect in all where !effects.isOfMigration(effect) {
            guard effect.kind != .removed, let object = NamespacedObject(effect.item),
                cluster.isOfAnApp(object.namespace), let affected = cluster.deployments(affectedBy: object)
            else { return nil }
            namespaces.insert(object.namespace)
            deployments.formUnion(affected)
        }
        // A new label of its pods has replaced them, although that is no effect of its own.
        for name in cluster.relabelledWorkloads {
            guard let object = NamespacedObject(titled: name), cluster.isOfAnApp(object.namespace),
                let affected = cluster.deployments(affectedBy: object)
            else { return nil }
            namespaces.insert(object.namespace)
            deployments.formUnion(affected)
        }
        for title in usersOfImages where !title.hasPrefix("Application ") {
            guard let user = NamespacedObject(titled: title), cluster.canRenew(user) else { return nil }
            namespaces.insert(user.namespace)
            if user.kind != "CronJob" { deployments.insert(user.name) }
        }
        guard !namespaces.isEmpty else { return nil }
        self.namespaces = namespaces.sorted()
        self.deployments = deployments.sorted()
    }

    /// Returns the CronJobs of other apps that were seen to save nothing but their own app's data, or that of a machine.
    package func unaffectedJobs(in base: SavedData) -> [SavedData.Job] {
        guard hasMigrated == nil else { return [] }
        var jobs = base.jobs.filter { job in
            let namespace = String(job.name.prefix { $0 != "/" })
            let saved = base.parts.filter { $0.jobs.contains(job.id) }.flatMap(\.saved)
            return job.place == "kubernetes" && !namespaces.contains(namespace) && !saved.isEmpty
                && saved.allSatisfy { !$0.hasPrefix("kubernetes: ") || $0.contains(" \(namespace)/") }
        }
        // A job that copies a backup elsewhere needs the job that makes it.
        while let shared = base.parts.first(where: { part in
            let isSkipped = part.jobs.map(jobs.map(\.id).contains)
            return isSkipped.contains(true) && isSkipped.contains(false)
        }) {
            jobs.removeAll { shared.jobs.contains($0.id) }
        }
        return jobs
    }
}

extension SavedData {
    /// Adds some jobs that have not run again, with what they have saved in the base.
    package mutating func add(_ unaffected: [Job], as base: SavedData) {
        jobs += unaffected
        for old in base.parts where unaffected.contains(where: { old.jobs.contains($0.id) }) {
            if let index = parts.firstIndex(where: { $0.label == old.label }) { parts[index] = old }
        }
    }
}

private struct NamespacedObject {
    let kind: String
    let namespace: String
    /// `NAMESPACE/NAME`.
    let name: String

    init?(_ item: LabSurvey.Item) {
        let title: String? =
            switch item.kind {
            case .definition: String(item.name.trimmingPrefix("of "))
            case .workload: item.about["kind"].map { "\($0) \(item.name)" }
            case .configMap: "ConfigMap \(item.name)"
            case .secret: "Secret \(item.name)"
            case .cronJob: "CronJob \(item.name)"
            default: nil
            }
        guard item.place == "kubernetes", let title else { return nil }
        self.init(titled: title)
    }

    init?(titled title: String) {
        guard let match = title.wholeMatch(of: /(\S+) ((\S+)\/\S+)/) else { return nil }
        kind = String(match.1)
        name = String(match.2)
        namespace = String(match.3)
    }

    var title: String { "\(kind) \(name)" }

    var isOfRouting: Bool { kind.wholeMatch(of: /Ingress|\w+\.traefik\..+|HTTPRoute\..+/) != nil }
}

private struct Cluster {
    private let before: [String: [String: String]]
    private let after: [String: [String: String]]
    private let workloads: [String]

    init(before: [String: [String: String]], after survey: LabSurvey) {
        self.before = before
        after = survey.kubernetesFields
        // A pod may belong to an operator, or to nothing.
        workloads = survey.items(.workload).map(\.name) + (survey.containers ?? []).map(\.workload)
    }

    /// The objects whose pods have got another label of a chart's version.
    var relabelledWorkloads: [String] {
        after.keys.filter { object in
            after[object, default: [:]].contains { path, digest in
                path.hasPrefix("spec.template.") && ChartVersions.isLabel(path)
                    && before[object]?[path] != digest
            }
        }
    }

    /// False if the cluster itself may need the namespace: a webhook, an API or a ClusterRoleBinding names it.
    func isOfAnApp(_ namespace: String) -> Bool {
        // A survey has only the digest of each value.
        let digest = after["Namespace \(namespace)"]?["metadata.labels.kubernetes.io/metadata.name"]
        guard let digest, !namespace.hasPrefix("kube-") else { return false }
        return !after.contains { object, fields in
            !object.contains("/") && fields.contains { $0.key.hasSuffix(".namespace") && $0.value == digest }
        }
    }

    /// Whether it can get new pods without a boot; a pod of an operator, or of a paused Deployment, cannot.
    func canRenew(_ object: NamespacedObject) -> Bool {
        object.kind != "Pod" && after[object.title]?["spec.paused"] == nil
    }

    private func changedFields(of object: NamespacedObject) -> Set<String> {
        let old = before[object.title] ?? [:]
        let new = after[object.title] ?? [:]
        return Set(old.keys).union(new.keys).filter { old[$0] != new[$0] }
    }

    /// Returns the Deployments whose pods need a new start to try an object; nil if only a boot can try it.
    func deployments(affectedBy object: NamespacedObject) -> [String]? {
        guard !altersWayToApp(object) else { return nil }
        switch object.kind {
        case "CronJob": return []
        case "Deployment":
            guard fields(ofDeployment: object.name) != nil else { return nil }
            return changedFields(of: object).contains { $0.contains(/initContainers|\.volume|\.host[A-Z]/) }
                ? nil : [object.name]
        case "ConfigMap", "Secret", "Service", "ServiceAccount":
            // Any pod of the namespace may read it, and each gets a variable for each Service.
            let all = workloads.filter { $0.hasPrefix("\(object.namespace)/") }
            let arePlain = all.allSatisfy { name in
                fields(ofDeployment: name)?.keys.contains { $0.contains("initContainers") } == false
            }
            return arePlain && !all.isEmpty ? all : nil
        default: return object.isOfRouting ? [] : nil
        }
    }

    /// Whether the clients in other namespaces may now find the app elsewhere; a new route takes nothing from them.
    private func altersWayToApp(_ object: NamespacedObject) -> Bool {
        let title = object.title
        guard object.kind == "Service" || (object.isOfRouting && before[title] != nil) else { return false }
        // Only a later survey has an address that Kubernetes has chosen.
        let specs = [before, after].map { fields in
            fields[title]?.filter { path, _ in path.hasPrefix("spec.") && path != "spec.clusterIP" }
        }
        return specs[0] != specs[1]
    }

    /// Nil if its pods cannot be replaced: it is another kind of workload, is paused, or belongs to an operator.
    private func fields(ofDeployment name: String) -> [String: String]? {
        after["Deployment \(name)"].flatMap { $0["spec.paused"] == nil ? $0 : nil }
    }
}
