# The machines that the base `three-nodes` adds to hosts.yml.
all:
  children:
    raspberries:
      hosts:
        pi2: {address: 10.77.0.2, pod_network: 10.42.2.0/24}
        pi3: {address: 10.77.0.3, pod_network: 10.42.3.0/24}
