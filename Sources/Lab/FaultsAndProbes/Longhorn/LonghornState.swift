import Provisioning
import StrictYAML

/// What Longhorn's objects say about its volumes at one moment.
struct LonghornState {
    let volumes: [Longhorn.Volume]
    let engines: [Longhorn.Engine]
    let replicas: [Longhorn.Replica]
    let persistentVolumes: [Longhorn.PersistentVolume]

    /// Every volume, named by its claim if it has one; a bound claim is listed even if its Volume object is gone.
    var references: [String] {
        let bindings = persistentVolumes.compactMap(\.binding)
        let unclaimed = Set(volumes.map(\.metadata.name)).subtracting(bindings.map(\.volume))
        return (bindings.map(\.claim) + unclaimed).sorted()
    }

    /// The name of the volume that `NAMESPACE/CLAIM` is bound to; any other reference is a name already.
    func name(of reference: String) throws -> String {
        guard reference.contains("/") else { return reference }
        let bindings = persistentVolumes.compactMap(\.binding)
        if let binding = bindings.first(where: { $0.claim == reference }) { return binding.volume }
        let hint = NearestName.to(reference, among: bindings.map(\.claim)).map { " (did you mean \($0)?)" }
        throw NotYet("\(reference) is not bound to a Longhorn volume\(hint ?? "")")
    }

    func volume(_ reference: String) throws -> Longhorn.Volume {
        let name = try name(of: reference)
        guard let volume = volumes.first(where: { $0.metadata.name == name }) else {
            throw NotYet("\(reference) has no Volume object")
        }
        return volume
    }

    /// A volume's replicas, in the order of their nodes.
    func replicas(of volume: String) -> [Longhorn.Replica] {
        replicas.filter { $0.spec.volumeName == volume }
            .sorted { ($0.spec.nodeID ?? "", $0.metadata.name) < ($1.spec.nodeID ?? "", $1.metadata.name) }
    }

    func engine(of volume: String) -> Longhorn.Engine? {
        engines.first { $0.spec.volumeName == volume && $0.spec.active == true }
    }

    /// The engine and replicas that must each have a process, if a volume is as healthy as its objects say.
    func instances(of reference: String) throws -> [(name: String, node: String)] {
        let volume = try volume(reference)
        guard volume.usesV1Engine else { return [] }
        let engine = engine(of: volume.metadata.name).map { [($0.metadata.name, $0.spec.nodeID ?? "")] } ?? []
        return try engine + healthyReplicas(of: reference).map { ($0.metadata.name, $0.spec.nodeID ?? "") }
    }

    /// Why a replica does not serve its volume; nil if it does.
    func problem(of replica: Longhorn.Replica) -> String? {
        guard let node = replica.spec.nodeID.nonEmpty else { return "\(replica.metadata.name) has no node" }
        let name = "\(replica.metadata.name) on \(node)"
        if replica.metadata.deletionTimestamp != nil { return "\(name) is being deleted" }
        if let time = replica.spec.failedAt.nonEmpty { return "\(name) failed at \(time)" }
        let state = (replica.status?.currentState).nonEmpty ?? "not started"
        guard state == "running" else { return "\(name) is \(state)" }
        return switch engine(of: replica.spec.volumeName)?.status?.replicaModeMap?[replica.metadata.name] {
        case "RW": nil
        case "WO": "\(name) is being rebuilt"
        case let mode?: "\(name) is in mode \(mode)"
        case nil: "\(name) is unknown to the engine"
        }
    }

    /// The replicas that serve a volume.
    ///
    /// - Throws: `NotYet` unless the volume is attached and healthy, with all its replicas and at least `minimum`.
    func healthyReplicas(of reference: String, minimum: Int = 1) throws -> [Longhorn.Replica] {
        let volume = try volume(reference)
        guard volume.metadata.deletionTimestamp == nil else { throw NotYet("\(reference) is being deleted") }
        let all = replicas(of: volume.metadata.name)
        let serving = all.filter { problem(of: $0) == nil }
        let wanted = max(minimum, volume.spec.numberOfReplicas)
        let state = (volume.status?.state).nonEmpty ?? "new"
        let robustness = (volume.status?.robustness).nonEmpty ?? "unknown"
        // A failed replica may stay around after another has replaced it.
        if (state, robustness) == ("attached", "healthy"), serving.count >= wanted { return serving }
        let reasons = state == "attached" ? all.compactMap(problem) : []
        throw NotYet(
            "\(reference) is \(state) and \(robustness), with \(serving.count) of \(wanted) replicas"
                + (reasons.isEmpty ? "" : " (\(reasons.joined(separator: ", ")))"))
    }

    /// The folders of all replicas of a volume that have one.
    func folders(of reference: String) throws -> [ReplicaFolder] {
        let volume = try volume(reference)
        guard volume.usesV1Engine else {
            throw NotYet("\(reference) does not use the v1 data engine, so its replicas are not files")
        }
        let folders = replicas(of: volume.metadata.name).compactMap(\.folder)
        guard !folders.isEmpty else { throw NotYet("\(reference) has no replica on any node") }
        return folders
    }

    /// The folders of the replicas that serve a healthy volume: at least two, so that they can be compared.
    func servingFolders(of reference: String) throws -> [ReplicaFolder] {
        let folders = try folders(of: reference)
        return try folders.filter(healthyReplicas(of: reference, minimum: 2).map(\.folder).contains)
    }
}

extension [Longhorn.Snapshot] {
    /// The names of a volume's snapshots that a user or a recurring job made, oldest first.
    ///
    /// Only these must be equal in all replicas: the head keeps changing, and each replica prunes its system snapshots.
    func comparable(of volume: String) throws -> [String] {
        let found = filter {
            $0.spec.volume == volume && $0.metadata.deletionTimestamp == nil && $0.status?.userCreated == true
                && $0.status?.readyToUse == true && $0.status?.markRemoved != true
        }
        guard !found.isEmpty else {
            throw NotYet("\(volume) has no user-created snapshot that is ready: create one under `prepare`")
        }
        return found.map { ($0.status?.creationTime ?? "", $0.metadata.name) }.sorted(by: <).map(\.1)
    }
}
