#!/bin/bash
curl -fsS -H @/safe/token-header https://node1:6443/api/v1/namespaces/shop/configmaps | jq -r '.items[].data | "\(.number)\t\(.content)"'
