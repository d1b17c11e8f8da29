# Production's inventory with the sandbox's addresses. Do not edit it: `drillctl init --refresh` writes it again.
# source-sha256: f3d71fba23038adfc14fbe66b87e37f4690156eff688dd62c848d6ac4e06688e
all:
  children:
    ungrouped:
      hosts:
        box:
          ansible_host: 10.77.0.1
          ansible_user: root
          ansible_port: 22
