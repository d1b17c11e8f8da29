# Two volumes as Longhorn 1.10 describes them: the claim shop/data with three replicas, and `cache`, which has no claim.
apiVersion: v1
kind: List
items:
  - {apiVersion: v1, kind: Namespace, metadata: {name: longhorn-system}}
  - {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
  - apiVersion: v1
    kind: PersistentVolume
    metadata: {name: &data pvc-7c1d4e52-90ab-4f6e-8d33-5b2a6c0e19f4}
    spec:
      accessModes: [ReadWriteOnce]
      capacity: {storage: 2Gi}
      claimRef: {namespace: shop, name: data}
      csi: {driver: driver.longhorn.io, volumeHandle: *data}
  - apiVersion: longhorn.io/v1beta2
    kind: Node
    metadata: {namespace: longhorn-system, name: node1}
    spec: {disks: {default: {path: /var/lib/longhorn/}}}
  - apiVersion: longhorn.io/v1beta2
    kind: Node
    metadata: {namespace: longhorn-system, name: node2.home}
    spec: {disks: {ssd: {path: /mnt/ssd/longhorn}, hdd: {path: /mnt/hdd/longhorn}}}

  - apiVersion: longhorn.io/v1beta2
    kind: Volume
    metadata: {namespace: longhorn-system, name: *data}
    spec: {size: "2147483648", numberOfReplicas: 3, dataEngine: v1}
    status: {state: attached, robustness: healthy}
  - apiVersion: longhorn.io/v1beta2
    kind: VolumeAttachment
    metadata: {namespace: longhorn-system, name: *data}
    spec: {volume: *data}
  - apiVersion: longhorn.io/v1beta2
    kind: Engine
    metadata: {namespace: longhorn-system, name: pvc-7c1d4e52-90ab-4f6e-8d33-5b2a6c0e19f4-e-0}
    spec: {volumeName: *data, nodeID: node1, active: true}
    status:
      currentState: running
      replicaModeMap:
        pvc-7c1d4e52-90ab-4f6e-8d33-5b2a6c0e19f4-r-c80a51f3: RW
        pvc-7c1d4e52-90ab-4f6e-8d33-5b2a6c0e19f4-r-17be94d2: RW
        pvc-7c1d4e52-90ab-4f6e-8d33-5b2a6c0e19f4-r-a6f3207b: RW
  - apiVersion: longhorn.io/v1beta2
    kind: Replica
    metadata: {namespace: longhorn-system, name: pvc-7c1d4e52-90ab-4f6e-8d33-5b2a6c0e19f4-r-c80a51f3}
    spec:
      volumeName: *data
      nodeID: node1
      diskPath: /var/lib/longhorn/
      dataDirectoryName: pvc-7c1d4e52-90ab-4f6e-8d33-5b2a6c0e19f4-e41f09c7
      failedAt: ""
    status: {currentState: running}
  - apiVersion: longhorn.io/v1beta2
    kind: Replica
    metadata: {namespace: longhorn-system, name: pvc-7c1d4e52-90ab-4f6e-8d33-5b2a6c0e19f4-r-17be94d2}
    spec:
      volumeName: *data
      nodeID: node2.home
      diskPath: /mnt/ssd/longhorn
      dataDirectoryName: pvc-7c1d4e52-90ab-4f6e-8d33-5b2a6c0e19f4-3ab87d50
      failedAt: ""
    status: {currentState: running}
  - apiVersion: longhorn.io/v1beta2
    kind: Replica
    metadata: {namespace: longhorn-system, name: pvc-7c1d4e52-90ab-4f6e-8d33-5b2a6c0e19f4-r-a6f3207b}
    spec:
      volumeName: *data
      nodeID: node2.home
      diskPath: /mnt/hdd/longhorn
      dataDirectoryName: pvc-7c1d4e52-90ab-4f6e-8d33-5b2a6c0e19f4-92c6f1de
      failedAt: ""
    status: {currentState: running}
  - apiVersion: longhorn.io/v1beta2
    kind: Snapshot
    metadata: {namespace: longhorn-system, name: monday}
    spec: {volume: *data}
    status: {userCreated: true, readyToUse: true, markRemoved: false, creationTime: "2025-01-06T04:00:00Z"}
  - apiVersion: longhorn.io/v1beta2
    kind: Snapshot
    metadata: {namespace: longhorn-system, name: tuesday}
    spec: {volume: *data}
    status: {userCreated: true, readyToUse: true, markRemoved: false, creationTime: "2025-01-07T04:00:00Z"}
  - apiVersion: longhorn.io/v1beta2
    kind: Snapshot
    metadata: {namespace: longhorn-system, name: 0d9f6c2e}
    spec: {volume: *data}
    status: {userCreated: false, readyToUse: true, markRemoved: false, creationTime: "2025-01-08T04:00:00Z"}

  - apiVersion: longhorn.io/v1beta2
    kind: Volume
    metadata: {namespace: longhorn-system, name: cache}
    spec: {size: "2147483648", numberOfReplicas: 2, dataEngine: v1}
    status: {state: attached, robustness: healthy}
  - apiVersion: longhorn.io/v1beta2
    kind: VolumeAttachment
    metadata: {namespace: longhorn-system, name: cache}
    spec: {volume: cache}
  - apiVersion: longhorn.io/v1beta2
    kind: Engine
    metadata: {namespace: longhorn-system, name: cache-e-0}
    spec: {volumeName: cache, nodeID: node1, active: true}
    status:
      currentState: running
      replicaModeMap:
        cache-r-59c4d7e6: RW
        cache-r-2b8e0f17: RW
  - apiVersion: longhorn.io/v1beta2
    kind: Replica
    metadata: {namespace: longhorn-system, name: cache-r-59c4d7e6}
    spec:
      volumeName: cache
      nodeID: node1
      diskPath: /var/lib/longhorn/
      dataDirectoryName: cache-6d20b9a1
      failedAt: ""
    status: {currentState: running}
  - apiVersion: longhorn.io/v1beta2
    kind: Replica
    metadata: {namespace: longhorn-system, name: cache-r-2b8e0f17}
    spec:
      volumeName: cache
      nodeID: node2.home
      diskPath: /mnt/ssd/longhorn
      dataDirectoryName: cache-f5073c4e
      failedAt: ""
    status: {currentState: running}
