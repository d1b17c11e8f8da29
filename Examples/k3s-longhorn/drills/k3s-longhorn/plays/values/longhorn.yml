---
defaultSettings:
  defaultDataPath: /mnt/longhorn
  # It would ask a server on the internet.
  upgradeChecker: false
defaultBackupStore:
  backupTarget: s3://longhorn@us-east-1/
  backupTargetCredentialSecret: backup-bucket
persistence:
  defaultClassReplicaCount: 3
  reclaimPolicy: Retain
longhornUI:
  replicas: 1
