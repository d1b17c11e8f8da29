apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
clusterDNS: [10.43.0.10]
clusterDomain: cluster.local
resolvConf: ""
tlsCertFile: /etc/lab/kubelet.crt
tlsPrivateKeyFile: /etc/lab/kubelet.key
authentication:
  x509: {clientCAFile: /etc/lab/kubernetes-ca.crt}
featureGates:
  KubeletInUserNamespace: true
  KubeletCrashLoopBackOffMax: true

# Shorter than Kubernetes' own waits; parity.yml declares them.
crashLoopBackOff: {maxContainerRestartPeriod: 2s}
nodeLeaseDurationSeconds: 12

# A container machine may have no cgroup controllers, and shares its disk with the host.
cgroupDriver: cgroupfs
cgroupsPerQOS: false
enforceNodeAllocatable: []
failSwapOn: false
localStorageCapacityIsolation: false
evictionHard: {nodefs.available: 0%, imagefs.available: 0%}
# An image that is collected cannot be pulled again.
imageGCHighThresholdPercent: 100
