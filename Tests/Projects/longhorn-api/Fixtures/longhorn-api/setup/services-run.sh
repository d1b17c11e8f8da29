#!/bin/bash
# Holds when everything runs that can be killed on node2.
systemctl is-active worker
[ "$(docker inspect shop-db-1 --format='{{.State.Status}}')" = running ]
[ "$(ctr --namespace=k8s.io tasks list | grep -c RUNNING)" = 2 ]
