"""Asks MariaDB or MySQL whether it lets a client in who has no password."""

from asking import Asking, Port, debian_module

MOST_USERS = 8


def admits(asking: Asking, port: Port, user: str) -> bool:
    pymysql = debian_module("pymysql")
    seconds = 5 * asking.slowdown
    try:
        pymysql.connect(
            host=asking.addresses[port.machine],
            port=port.number,
            user=user,
            autocommit=None,
            connect_timeout=seconds,
            read_timeout=seconds,
        ).close()
    # The second is for a way to log in that needs another library, and so a password.
    except (pymysql.Error, RuntimeError):
        return False
    return True


def ask(asking: Asking, port: Port) -> None:
    users = list(dict.fromkeys(["root", *(user for user, _ in asking.request["logins"])]))[:MOST_USERS]
    asking.admit(port, [f"log in as {user}" for user in users if admits(asking, port, user)])
