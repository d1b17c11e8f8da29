"""Stands in for the VM's sshd, for the one connection on its stdin. The client is the real OpenSSH."""

import asyncio
import os
import socket
from contextlib import suppress
from subprocess import PIPE

import asyncssh


class Server(asyncssh.SSHServer):
    def connection_requested(self, host, *_):
        return host == "127.0.0.1"

    def server_requested(self, host, port):
        return host == "127.0.0.1" and port > 1023


async def run(session):
    given = await session.stdin.read()
    command = await asyncio.create_subprocess_shell(session.command, stdin=PIPE, stdout=PIPE, stderr=PIPE)
    out, err = await command.communicate(given)
    # Ctrl-C closes a session early. That must not end the connection, which other sessions share.
    with suppress(BrokenPipeError):
        session.stdout.write(out)
        session.stderr.write(err)
    session.exit(command.returncode)


async def main():
    connection = await asyncssh.run_server(
        socket.socket(fileno=0),
        server_factory=Server,
        server_host_keys=[f"{os.environ['WORLD']}/vm/ssh/ssh_host_ed25519_key"],
        authorized_client_keys=".ssh/authorized_keys",
        process_factory=run,
        encoding=None,
    )
    await connection.wait_closed()


asyncio.run(main())
