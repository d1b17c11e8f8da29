"""The objects of which the tests make their repositories."""

URL = "git@github.com:someone/lab.git"


def item(kind, name, version="argoproj.io/v1alpha1", **spec):
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name}, "spec": spec}


def application(name, **source):
    return item("Application", name, source={"repoURL": URL} | source, destination={"namespace": name})


def workload(name, kind="Deployment", **container):
    return item(kind, name, "apps/v1", template={"spec": {"containers": [{"image": "redis"} | container]}})
