"""Requests each Ingress host, because an Application can be Synced and Healthy while its page answers 404."""

import http.client
import json
import re
import socket
import ssl
from collections.abc import Iterator

from .kube import NODE, Kube, dig

MATCHER = "traefik.ingress.kubernetes.io/router.pathmatcher"


def example(pattern: str) -> str:
    """A path that a regular expression matches; empty if none of a few tries does."""
    start = re.split(r"[^\w/-]", pattern.removeprefix("^"))[0] or "/"
    endings = ["", "drill", "1", "/", "/drill", *re.findall(r"[\w/-]+", pattern)]
    try:
        return next((start + end for end in endings if re.search(pattern, start + end)), "")
    except re.error:
        return ""


def named_pages(kube: Kube) -> Iterator[tuple[str, str]]:
    """The host and a path of each route."""
    for ingress in kube.all("networking.k8s.io/v1", "Ingress"):
        has_patterns = dig(ingress, "metadata", "annotations", MATCHER) == "PathRegexp"
        for rule in ingress["spec"].get("rules", []):
            for route in dig(rule, "http", "paths") or []:
                path = route.get("path") or "/"
                is_pattern = has_patterns and route["pathType"] == "ImplementationSpecific"
                yield rule.get("host", "pi1"), example(path) if is_pattern else path
    for item in kube.all("traefik.io/v1alpha1", "IngressRoute"):
        for route in dig(item, "spec", "routes") or []:
            rule = str(dig(route, "match"))
            # No plain request would match a rule with other conditions.
            if set(re.findall(r"(!?\w+)\(", rule)) <= {"Host", "Path", "PathPrefix"}:
                path = re.search(r"Path(?:Prefix)?\(`([^`]+)`", rule)
                for host in re.findall(r"Host\(`([^`]+)`", rule):
                    yield host, path[1] if path else "/"


def hosts(kube: Kube) -> list[str]:
    return sorted({host for host, _ in named_pages(kube) if re.fullmatch(r"(\*\.)?[\w.-]+\.\w+", host)})


def requests(kube: Kube) -> list[tuple[str, str]]:
    return sorted({(host.replace("*", "any"), path) for host, path in named_pages(kube)})


def get(host: str, path: str, port: int) -> http.client.HTTPResponse:
    connection = http.client.HTTPConnection(host)
    connection.sock = socket.create_connection((NODE, port), timeout=5)
    if port == 443:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        connection.sock = context.wrap_socket(connection.sock, server_hostname=host)
    connection.request("GET", path)
    return connection.getresponse()


def answer(host: str, path: str) -> http.client.HTTPResponse | None:
    """What the route answers by HTTPS, or else by HTTP; None if there is no route."""
    for port in (443, 80):
        response = get(host, path, port)
        if response.status != 404 or response.getheader("X-Routed-By"):
            return response
    return None


def status(host: str, path: str) -> int | None:
    return response.status if (response := answer(host, path)) else None


def explained(error: str) -> str:
    return error + ("; if production has it, add it to stand-ins.yml" if "@" in error else "")


def why_no_route(host: str) -> str:
    routers = json.load(get("pi1", "/api/http/routers?per_page=10000", 18080))
    own = [router for router in routers if host in re.split('[`"]', router.get("rule", ""))]
    errors = [error for router in own for error in router.get("error", [])]
    return explained(errors[0]) if errors else "Traefik has no route; check its class, Service and port"


def check(kube: Kube) -> tuple[list[str], list[str]]:
    """The pages that fail, and notes on the hosts whose app knows none of the pages that were requested."""
    failures, notes, answers = [], [], dict[str, set[int]]()
    for host, path in requests(kube):
        try:
            if not path:
                notes.append(f"a route of {host} was not requested, since no path was found for its regular expression")
            elif (code := status(host, path)) is None:
                failures.append(f"{host}{path} answers 404: {why_no_route(host)}")
            elif code >= 500:
                failures.append(f"{host}{path} answers {code}")
            else:
                answers.setdefault(host, set()).add(code)
        except (OSError, http.client.HTTPException) as error:
            failures.append(f"{host}{path} does not answer: {error}")
    notes += [f"{host} reaches its app, which answers 404" for host, codes in answers.items() if codes == {404}]
    return failures, notes
