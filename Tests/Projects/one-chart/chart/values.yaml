image: gitea.acme.test/acme-org/notes:1
