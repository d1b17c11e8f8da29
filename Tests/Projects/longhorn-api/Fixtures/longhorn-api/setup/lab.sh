#!/bin/bash
# Sets up both machines from the operator's side, and creates Longhorn's objects.
set -euo pipefail

openssl req -x509 -newkey rsa:2048 -nodes -days 3650 -subj /CN=node1 \
    -addext subjectAltName=DNS:node1,IP:127.0.0.1 -keyout /safe/server.key -out /safe/server.crt 2>/dev/null
token=$(openssl rand -hex 16)
echo "$token,operator,1,system:masters" >/safe/tokens.csv
echo "Authorization: Bearer $token" >/safe/token-header
cat >/safe/kubeconfig <<END
clusters: [{name: lab, cluster: {server: "https://node1:6443", certificate-authority: /safe/server.crt}}]
users: [{name: operator, user: {token: "$token"}}]
contexts: [{name: lab, context: {cluster: lab, user: operator}}]
current-context: lab
END

for node in node1 node2; do
    tar -c -C setup . -C /safe server.key server.crt tokens.csv |
        ssh "$node" "sudo sh -c 'mkdir /opt/lab && tar -x -C /opt/lab && bash /opt/lab/$node.sh'"
done
timeout 60 sh -c 'until kubectl get --raw /readyz >/dev/null 2>&1; do sleep 0.5; done' ||
    { ssh node1 sudo journalctl --unit=kube-apiserver --grep=^E --lines=1 >&2; exit 1; }

# Only the names are Longhorn's: the definitions take any fields, and a status can be applied with the rest.
for names in Volume:lhv Engine:lhe Replica:lhr Snapshot:lhsnap VolumeAttachment:lhva Node:lhn; do
    kind=${names%:*}
    cat <<END
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: ${kind,,}s.longhorn.io}
spec:
  group: longhorn.io
  scope: Namespaced
  names: {kind: $kind, plural: ${kind,,}s, shortNames: [${names#*:}]}
  versions:
    - {name: v1beta2, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
END
done | kubectl create --filename=-
kubectl wait customresourcedefinitions --all --for=condition=Established
kubectl create --filename=- <<END
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: longhorn-webhook-mutator}
webhooks:
  - name: mutator.longhorn.io
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    clientConfig: {url: "https://127.0.0.1:9502/", caBundle: $(base64 -w0 /safe/server.crt)}
    rules: [{apiGroups: [longhorn.io], apiVersions: [v1beta2], resources: ["*"], operations: [CREATE, UPDATE]}]
END
# The webhook answers once the manager has found the definitions.
timeout 60 sh -c 'until kubectl apply --filename=setup/objects.yml; do sleep 0.5; done'
# No controller runs that would do this.
kubectl patch "$(kubectl get persistentvolumes --output=name)" --subresource=status --type=merge --patch='{"status": {"phase": "Bound"}}'
