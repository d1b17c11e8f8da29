# One object of each kind that people write. @WORD@ and @NUMBER@ are drawn at random.
- {apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {team: "@WORD@"}}}
- {apiVersion: v1, kind: Node, metadata: {name: pi1, labels: {disk: "@WORD@"}}, spec: {taints: [{key: own, value: "@WORD@", effect: NoSchedule}]}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: web}, imagePullSecrets: [{name: "@WORD@"}], automountServiceAccountToken: true}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {host: "@WORD@", status: "@WORD@", empty: ""}, binaryData: {logo: AAEC}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: coredns, namespace: kube-system}, data: {Corefile: "@WORD@"}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: tenant-0a1b2c3d-1111-2222-3333-444455556666}, data: {plan: "@WORD@"}}
- {apiVersion: v1, kind: Secret, metadata: {name: login}, type: own, data: {user: d2Vi, password: aHVudGVyMjIy}}
- apiVersion: v1
  kind: Service
  metadata: {name: web}
  spec: {type: NodePort, selector: {app: web}, ports: [{name: a, port: 80, targetPort: @NUMBER@}, {name: b, port: 443, nodePort: 30010}]}
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, ports: [{port: @NUMBER@}]}}
- {apiVersion: v1, kind: Service, metadata: {name: dns}, spec: {clusterIP: 10.43.0.10, ports: [{port: 53, protocol: UDP}]}}
- {apiVersion: v1, kind: Endpoints, metadata: {name: db}, subsets: [{addresses: [{ip: 192.0.2.1}], ports: [{port: @NUMBER@}]}]}
- {apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: dns}, addressType: IPv4, endpoints: [{addresses: [192.0.2.2]}]}
- {apiVersion: v1, kind: LimitRange, metadata: {name: all, namespace: default}, spec: {limits: [{type: Pod, max: {cpu: "@NUMBER@"}}]}}
- {apiVersion: v1, kind: ResourceQuota, metadata: {name: all, namespace: default}, spec: {hard: {pods: "@NUMBER@"}}}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: disk}
  spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: "/@WORD@"}, persistentVolumeReclaimPolicy: Retain}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    replicas: 2
    selector: &selector {matchLabels: {app: web}}
    template: &template
      metadata: {labels: {app: web}, annotations: {scrape: "@WORD@"}}
      spec: &pod
        serviceAccountName: web
        initContainers: [{name: first, image: "@WORD@"}, {name: second, image: "@WORD@"}]
        containers: [{name: web, image: "@WORD@", args: [a, b], env: [{name: HOST, value: "@WORD@"}], securityContext: {allowPrivilegeEscalation: false}}]
        volumes: [{name: scratch, emptyDir: {}}]
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 2, serviceName: db, selector: *selector, template: *template}}
- {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {selector: *selector, template: *template}}
- {apiVersion: v1, kind: Pod, metadata: {name: alone}, spec: *pod}
- {apiVersion: v1, kind: PodTemplate, metadata: {name: web}, template: *template}
- apiVersion: batch/v1
  kind: CronJob
  metadata: {name: backup}
  spec: {schedule: 0 4 1 1 1, suspend: false, jobTemplate: {spec: {template: {spec: {<<: *pod, restartPolicy: Never}}}}}
- {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: {maxReplicas: @NUMBER@, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: other}}}
- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {minAvailable: @NUMBER@, selector: {}}}
- apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: {name: web, annotations: {nginx.ingress.kubernetes.io/auth-url: "@WORD@"}}
  spec: {rules: [{host: "@WORD@.test", http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}
- {apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: own}, spec: {controller: "own.test/@WORD@"}}
- {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: web}, spec: {podSelector: *selector, ingress: [{from: [{podSelector: {}, namespaceSelector: {}}]}, {}]}}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: web}, rules: &rules [{apiGroups: [""], resources: [pods], verbs: [get, list]}]}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: web}, rules: *rules}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: web}, roleRef: {kind: Role, name: web}, subjects: &who [{kind: User, name: a}, {kind: Group, name: a}]}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: web}, roleRef: {kind: ClusterRole, name: web}, subjects: *who}
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: own}, provisioner: "@WORD@", reclaimPolicy: Retain, parameters: {copies: "3"}}
- {apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: own}, spec: {attachRequired: false}}
- {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: own}, value: @NUMBER@}
- {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: own}, handler: "@WORD@"}
- {apiVersion: resource.k8s.io/v1, kind: DeviceClass, metadata: {name: own}, spec: {selectors: [{cel: {expression: "1 < @NUMBER@"}}]}}
- {apiVersion: flowcontrol.apiserver.k8s.io/v1, kind: FlowSchema, metadata: {name: own}, spec: {matchingPrecedence: @NUMBER@, priorityLevelConfiguration: {name: system}}}
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingWebhookConfiguration
  metadata: {name: own}
  webhooks: &webhooks [{name: a.own.test, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {caBundle: AAEC, service: {namespace: shop, name: web}}}]
- {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: own}, webhooks: *webhooks}
- {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: own}, spec: {policyName: "@WORD@", validationActions: [Warn]}}
- apiVersion: argoproj.io/v1alpha1
  kind: Application
  metadata: {name: root}
  spec: {source: {path: "@WORD@", targetRevision: main}, syncPolicy: {automated: {prune: true, selfHeal: true, allowEmpty: true}}}
# An operator's kinds may have any fields, and the names of other kinds.
- {apiVersion: own.test/v1, kind: Node, metadata: {name: pi1}, spec: {taints: "@WORD@", unschedulable: true, providerID: "@WORD@"}}
- {apiVersion: own.test/v1, kind: Secret, metadata: {name: login}, data: {length: @NUMBER@}, spec: {a.b: 1, a: {b: 2}, mixed: [1, {c: 2}]}}
