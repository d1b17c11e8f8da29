scans: /srv/books/scans
backup_password: first-one
port: 8000
