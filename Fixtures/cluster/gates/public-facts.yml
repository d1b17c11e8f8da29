# They come from public documents of April to June 2026, and were not measured in production.
# Those documents give no other versions. To measure them all, replace this file with the output of prod-facts.sh.
nodes: 3 x aarch64
k3s: v1.34.3+k3s1
servers under Docker Compose: gitea, postgres
database and Git servers in the cluster: none
