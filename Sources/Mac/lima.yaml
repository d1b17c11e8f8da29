# The VM in which a Mac runs the drills. lima.sh sets its size, its DNS server and nested virtualisation, and
# guest/provision.sh installs what it needs.
minimumLimaVersion: 2.0.2
# Only the image: `template:debian-12` would also mount the home folder.
base:
  - template:_images/debian-12
vmType: vz
nestedVirtualization: false

# No mounts, forwarded ports, guest agent or containerd, whatever the user's own defaults for Lima say.
plain: true
ssh:
  forwardAgent: false
  loadDotSSHPubKeys: false
  # No namespace isolates vsock (docs/reference/isolation.md).
  overVsock: false
# The Mac's resolver knows production's names, by its hosts file or a VPN.
hostResolver:
  enabled: false
dns: [9.9.9.9]
propagateProxyEnv: false
