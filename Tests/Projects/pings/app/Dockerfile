# deploy.sh mounts the programs of the machine.
FROM scratch
COPY start *.py /app/
