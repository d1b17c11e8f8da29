# The groups that the plays of profile `cluster` know, with one machine.
all:
  children:
    raspberries:
      hosts:
        pi1: {ansible_user: pi, pod_network: 10.42.1.0/24, pod_images: [pause], host_ports: true}
    control_plane:
      hosts: {pi1: {}}
    postgres: {}
    storage: {}
