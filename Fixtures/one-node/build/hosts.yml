# The groups that the plays of profile `cluster` know, with one machine.
all:
  children:
    raspberries:
      vars: {ansible_user: pi, pod_images: [pause], host_ports: true}
      hosts:
        pi1: {address: 10.77.0.1, pod_network: 10.42.1.0/24}
    control_plane:
      hosts: {pi1: {}}
    postgres: {}
    storage: {}
