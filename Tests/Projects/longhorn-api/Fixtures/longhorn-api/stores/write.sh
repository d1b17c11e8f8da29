#!/bin/bash
jq -n --arg number "$1" --arg content "$(cat)" '{metadata: {name: "record-\($number)"}, data: {$number, $content}}' |
    curl -fsS -H @/safe/token-header --json @- https://node1:6443/api/v1/namespaces/shop/configmaps
