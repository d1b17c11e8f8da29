all:
  children:
    servers:
      hosts:
        office: {ansible_host: 10.77.0.1, ansible_user: ops}
