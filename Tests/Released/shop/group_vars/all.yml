---
cache_address: 192.168.7.11
release_url: http://host.internal:8123/index.html
