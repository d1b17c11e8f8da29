import Foundation

/// The fields of Longhorn's objects (`longhorn.io/v1beta2`) that the components read.
///
/// Longhorn writes an empty string for a timestamp that is not set, and a new object has no status.
enum Longhorn {
    struct Volume: Decodable {
        struct Spec: Decodable {
            let numberOfReplicas: Int
            let dataEngine: String?
        }
        struct Status: Decodable {
            let state: String?
            let robustness: String?
        }
        let metadata: ObjectMeta
        let spec: Spec
        let status: Status?

        /// Whether its engine and replicas are processes, and its replicas folders.
        var usesV1Engine: Bool { (spec.dataEngine.nonEmpty ?? "v1") == "v1" }
    }

    struct Engine: Decodable {
        struct Spec: Decodable {
            let volumeName: String
            let nodeID: String?
            /// Whether this is the engine in use; a volume has a second engine while it migrates.
            let active: Bool?
        }
        struct Status: Decodable { let replicaModeMap: [String: String]? }
        let metadata: ObjectMeta
        let spec: Spec
        let status: Status?
    }

    struct Replica: Decodable {
        struct Spec: Decodable {
            let volumeName: String
            let nodeID: String?
            let diskPath: String?
            let dataDirectoryName: String?
            let failedAt: String?
        }
        struct Status: Decodable {
            let currentState: String?
            let storageIP: String?
            let port: Int?
        }
        let metadata: ObjectMeta
        let spec: Spec
        let status: Status?

        /// Where the engine reaches it; nil unless it runs.
        var address: String? {
            guard let host = (status?.storageIP).nonEmpty, let port = status?.port else { return nil }
            return "\(host):\(port)"
        }

        /// Where its files are; nil until it is scheduled.
        var folder: ReplicaFolder? {
            guard let node = spec.nodeID.nonEmpty, let disk = spec.diskPath.nonEmpty,
                let name = spec.dataDirectoryName.nonEmpty
            else { return nil }
            return ReplicaFolder(node: node, disk: disk, name: name)
        }
    }

    struct Snapshot: Decodable {
        struct Spec: Decodable { let volume: String }
        struct Status: Decodable {
            let userCreated: Bool?
            let readyToUse: Bool?
            let markRemoved: Bool?
            let creationTime: String?
        }
        let metadata: ObjectMeta
        let spec: Spec
        let status: Status?
    }

    struct Node: Decodable {
        struct Disk: Decodable { let path: String }
        struct Spec: Decodable { let disks: [String: Disk]? }
        let metadata: ObjectMeta
        let spec: Spec
    }

    /// A Kubernetes Event, in which Longhorn reports what it has done.
    struct Event: Decodable {
        struct Subject: Decodable { let name: String? }
        let involvedObject: Subject
        let message: String?
        let firstTimestamp, lastTimestamp: String?

        /// When it first and last happened: Kubernetes keeps one object for an event that repeats.
        var times: [Date] {
            [firstTimestamp, lastTimestamp].compactMap { try? Date($0 ?? "", strategy: .iso8601) }
        }
    }

    /// A Kubernetes PersistentVolume, which binds a claim to a Longhorn volume.
    struct PersistentVolume: Decodable {
        struct Claim: Decodable { let namespace, name: String }
        struct Source: Decodable { let driver, volumeHandle: String }
        struct Spec: Decodable {
            let claimRef: Claim?
            let csi: Source?
        }
        struct Status: Decodable { let phase: String? }
        let spec: Spec
        let status: Status?

        /// The claim as `NAMESPACE/NAME` and its volume; nil unless this is bound and Longhorn's.
        var binding: (claim: String, volume: String)? {
            guard status?.phase == "Bound", let claim = spec.claimRef, let source = spec.csi,
                source.driver == "driver.longhorn.io"
            else { return nil }
            return ("\(claim.namespace)/\(claim.name)", source.volumeHandle)
        }
    }
}

extension String? {
    /// The text, unless it is missing or empty.
    var nonEmpty: String? { self?.isEmpty == false ? self : nil }
}
