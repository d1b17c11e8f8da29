# Two machines with containerd. The test names its registry, and adds share-images.sh.
schema: 4
root: ../..
production: {networks: [192.0.2.1]}
machines:
  pi1: {memory: 512MiB}
  pi2: {memory: 512MiB}
image: {user: pi, packages: [containerd]}
downloads: {mirrors: ["MIRROR"]}
provision:
  - run: |
      for node in pi1 pi2; do ssh "$node" 'sudo install /dev/stdin /usr/local/bin/k3s && sudo systemctl start containerd' <k3s; done
      bash share-images.sh pi1 pi2 <manifests.yml
      ssh pi2 sudo k3s crictl pull docker.io/acme/unnamed:1
      bash share-images.sh pi1 pi2 </dev/null
      test -z "$(bash share-images.sh pi1 pi2 <manifests.yml)"
probes:
  containerd: {on: pi1, run: ctr version}
