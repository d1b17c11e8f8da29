#!/bin/bash
# deliver-notice.sh NAME: pushes a ConfigMap of that name to the app's chart, in place of any earlier one, and waits until Argo CD has
# applied that.
set -euo pipefail

git clone --quiet https://gitea.lab.test/lab/erp.git /tmp/erp
cd /tmp/erp
# Argo CD does not sync a commit that changes nothing, so the same notice has another time in each delivery.
kubectl create configmap "$1" --from-literal="at=$(date +%s)" --dry-run=client --output=json |
    jq '.metadata.labels.notice = "true"' >chart/templates/notice.yaml
git add chart
git commit --quiet --message "Deliver the notice $1"
git push --quiet

kubectl -n argocd annotate application erp --overwrite argocd.argoproj.io/refresh=normal
kubectl -n argocd wait application erp --for="jsonpath={.status.operationState.syncResult.revision}=$(git rev-parse HEAD)" --timeout=10m
kubectl -n argocd wait application erp --for='jsonpath={.status.operationState.phase}=Succeeded' --timeout=10m
