#!/bin/bash
apt-get update -qq
apt-get install -qqy nginx-light
cat >/etc/nginx/conf.d/sites.conf <<'END'
server { listen 127.0.0.1:3000; return 200 app; }
server { listen 80; server_name private.test; auth_basic staff; auth_basic_user_file /dev/null; location / { proxy_pass http://127.0.0.1:3000; } }
server { listen 80; server_name lan.test; allow 127.0.0.1; deny all; location / { proxy_pass http://127.0.0.1:3000; } }
server { listen 80; listen 81; server_name cloud.* .example.test wiki; location / { proxy_pass http://127.0.0.1:3000; } }
server { listen 81 default_server; location / { return 404; } location /git/ { proxy_pass http://127.0.0.1:3000; } }
server { listen 443 ssl; server_name public.test; ssl_reject_handshake on; }
END
systemctl restart nginx
