version: "3.8"
x-busybox: &busybox {image: busybox, network_mode: host, restart: always, stop_signal: SIGKILL}
services:
  web:
    <<: *busybox
    command: [/busybox, httpd, -f, -p, "8080", -h, /www]
    environment: {PHOTOS: /photos}
    volumes: ["photos:/photos", "/srv/scans:/scans"]
  backup:
    <<: *busybox
    command: [/busybox, sleep, "9999999"]
    volumes: ["photos:/backup/photos", "/srv/scans:/backup/scans:ro"]
volumes:
  photos:
  pictures:
