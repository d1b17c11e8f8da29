---
injector:
  enabled: false
server:
  # The drill NodeLoss switches off pi3. It could not do so with pi1, the only server.
  affinity: |
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions: [{key: kubernetes.io/hostname, operator: NotIn, values: [pi1]}]
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          preference:
            matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [pi3]}]
  standalone:
    # The chart's default, the storage `file`, never calls fsync. It would lose acknowledged writes whenever its node loses power.
    config: |
      listener "tcp" {
        address     = "[::]:8200"
        tls_disable = true
      }
      storage "raft" {
        path = "/vault/data"
      }
  dataStorage:
    size: 1Gi
    storageClass: longhorn
  service:
    type: NodePort
    nodePort: 30820
