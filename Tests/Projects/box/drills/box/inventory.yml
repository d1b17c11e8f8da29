all:
  hosts:
    box: {ansible_host: 10.77.0.1}
