# Production's inventory with the sandbox's addresses. Do not edit it: `drillctl init --refresh` writes it again.
# source-sha256: f9f74b2970b08ebd1ffb8c6d50beaa71e66b4c2c9da167e87ed94107705e52aa
all:
  children:
    cache:
      hosts:
        store.shop.example:
          ansible_host: 10.77.0.2
          ansible_user: deploy
    ungrouped: {}
    web:
      hosts:
        front.shop.example:
          ansible_host: 10.77.0.1
          ansible_user: deploy
  vars:
    cache_address: 10.77.0.2
    release_url: http://host.internal:8123/index.html
