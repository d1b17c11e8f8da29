"""What `init` finds in repositories of many shapes."""

import pytest
from repository import URL, application, item, workload


def test_an_app_of_apps_is_the_only_root(read):
    found = read(
        {
            "root.yaml": [application("root", path="apps")],
            "apps/all.yaml": [application("storage", repoURL="https://charts.longhorn.io", chart="longhorn")],
            "unused/old.yaml": [application("old", path="old")],
        }
    )
    assert (found["roots"], found["otherRoots"]) == (["root.yaml"], ["unused/old.yaml"])
    assert found["repositories"] == {URL: "."}
    assert (found["skip"], found["hosts"]) == ({"storage": "the base gives each claim a volume"}, [])


def test_a_folder_of_applications_is_one_root(read):
    assert read({f"apps/{name}.yaml": [application(name, path=name)] for name in "ab"})["roots"] == ["apps"]


def test_an_application_set_in_helm_values(read):
    template = application("{{ .path.basename }}", path="{{ .path.path }}")
    generators = [{"git": {"repoURL": URL, "directories": [{"path": "apps/*"}]}}]
    del template["kind"]
    found = read(
        {
            "argocd/values.yaml": [{"applicationsets": {"all": {"generators": generators, "template": template}}}],
            "apps/edge/all.yaml": [workload("edge", image="cloudflare/cloudflared")],
            "apps/wiki/all.yaml": [workload("wiki"), workload("wiki-backup", "CronJob")],
        }
    )
    assert (found["deployed"], found["skip"]) == (["wiki"], {"edge": "it opens a tunnel"})


def test_a_registry_in_productions_domain_is_no_download(read):
    ingress = item("Ingress", "web", "networking.k8s.io/v1", rules=[{"host": "www.example.org"}])
    web = workload("web", image="registry.example.org/web:1")
    found = read({"web.yaml": [application("web", path="web")], "web/all.yaml": [ingress, web]})
    assert (found["hosts"], found["ownImages"]) == ([], ["registry.example.org/web:1"])


@pytest.mark.parametrize("has_operator", [False, True])
def test_an_operator_that_is_installed_gets_no_stand_in(read, has_operator):
    operator = application("vso", repoURL="https://helm.example.org", chart="vault-secrets-operator")
    wish = item(
        "VaultStaticSecret", "a", "secrets.hashicorp.com/v1beta1", mount="kv", path="web", destination={"name": "a"}
    )
    web = workload("web", env=[{"valueFrom": {"secretKeyRef": {"name": "a", "key": "token"}}}])
    found = read({"all.yaml": [application("web", path="web")] + [operator] * has_operator, "web/a.yaml": [wish, web]})
    assert found["inVault"] == {"kv/web": ["token"]}
    assert found["secrets"] == ({} if has_operator else {"web/a": ["token"]})
    assert found["kinds"] == ([] if has_operator else ["secrets.hashicorp.com/v1beta1/VaultStaticSecret"])


def test_an_application_is_judged_by_what_it_runs_and_not_by_its_name(read):
    runs = {"db-backup": "postgres:15", "acme-shop": "busybox", "minio-for-longhorn": "minio/minio"}
    runs |= {"home": "ghcr.io/wg-easy/wg-easy:14"}
    files = {f"{name}/all.yaml": [workload(name, image=image)] for name, image in runs.items()}
    found = read(files | {"all.yaml": [application(name, path=name) for name in runs]})
    assert (found["skip"], found["doubtful"]) == ({"home": "it opens a tunnel"}, {})


def test_an_app_with_a_tunnel_beside_it_is_named_and_argo_cd_is_skipped_with_its_redis(read):
    found = read(
        {
            "all.yaml": [application("notes", path="notes"), application("argocd", path="argocd")],
            "notes/all.yaml": [workload("notes"), workload("side", image="cloudflare/cloudflared:2025.1.0")],
            "argocd/all.yaml": [workload("cache"), workload("server", image="quay.io/argoproj/argocd")],
        }
    )
    assert found["doubtful"] == {"notes runs cloudflare/cloudflared": "it opens a tunnel"}
    assert found["skip"] == {"argocd": "the base has Argo CD"}


def test_a_generic_chart_is_judged_by_the_image_in_its_values(read):
    helm = {"values": "image: {repository: qmcgaw/gluetun}"}
    found = read({"a.yaml": [application("a", repoURL="https://charts.test", chart="app-template", helm=helm)]})
    assert found["skip"] == {"a": "it opens a tunnel"}


def test_argo_cds_namespace_is_where_the_root_sends_its_applications(read):
    root = application("root", path="apps")
    root["spec"]["destination"]["namespace"] = "gitops"
    assert read({"root.yaml": [root], "apps/a.yaml": [application("a", path="a")]})["namespace"] == "gitops"


def test_two_applications_of_one_name_are_reported(read):
    files = {f"apps/{name}.yaml": [application("notes", path=name)] for name in "ab"}
    found = read(files | {f"{name}/all.yaml": [workload(name)] for name in "ab"})
    assert found["problems"] == [
        "apps/b.yaml:1: the Application notes is also in apps/a.yaml:1; Argo CD keeps only one of them"
    ]


@pytest.fixture
def read_job(read):
    def of(command="", **variables):
        env = [{"name": name, "value": value} for name, value in variables.items()]
        job = workload("job", command=command.split(), env=env)
        return read({"a.yaml": [application("tools", path="job")], "job/all.yaml": [job]})

    return of


@pytest.mark.parametrize(
    ("job", "hosts"),
    [
        ({"PGHOST": "192.168.1.202"}, ["192.168.1.202"]),
        ({"DATABASE_URL": "postgres://app:$(PASSWORD)@pi2.home/app"}, ["pi2.home"]),
        ({"command": "pg_dump -h db.lan app"}, ["db.lan"]),
        ({"PGHOST": "pgbouncer.tools", "A": "db:5432", "B": "db.shop.svc:5432", "C": "127.0.0.1:5432"}, []),
    ],
)
def test_postgres_beside_the_cluster(read_job, job, hosts):
    found = read_job(**job)
    assert (found["postgresHosts"], found["unreachable"]) == (hosts, {})


@pytest.mark.parametrize(
    ("job", "buckets"),
    [
        ({"RESTIC_REPOSITORY": "s3:s3.example.org/copies/erp"}, ["https://s3.example.org/copies"]),
        (
            {"command": "aws --endpoint-url http://nas.lan:9000 s3 cp a s3://$B/a", "B": "erp"},
            ["http://nas.lan:9000/erp"],
        ),
        ({"command": "aws s3 cp a s3://copies/a"}, ["https://s3.amazonaws.com/copies"]),
        ({"RESTIC_REPOSITORY": "s3:http://minio.tools:9000/copies"}, []),
    ],
)
def test_buckets(read_job, job, buckets):
    found = read_job(**job)
    assert (found["buckets"], found["unclearBuckets"]) == (buckets, [])


def test_a_bucket_whose_endpoint_is_in_a_secret_is_asked_for(read_job):
    found = read_job("aws --endpoint-url $ENDPOINT s3 cp a s3://copies/a")
    assert (found["buckets"], found["unclearBuckets"]) == ([], ["tools"])


def test_addresses_of_the_lan_are_productions(read_job):
    found = read_job(NAS="nfs://192.168.1.50/photos", ALLOWED="192.168.1.0/24", DNS="10.43.0.10", PUBLIC="1.1.1.1")
    assert (found["networks"], found["unreachable"]) == (["192.168.1.50"], {"192.168.1.50": ["tools"]})


def test_a_repository_in_production_must_be_cloned(read):
    urls = ["https://forge.test/someone/tools", "https://forge.test/someone/shop", "https://github.com/other/blog"]
    apps = [application(f"app{index}", repoURL=url, path=".") for index, url in enumerate(urls)]
    found = read({"apps.yaml": apps})
    assert (found["toClone"], found["foreign"]) == ([urls[1]], [urls[2]])


def test_each_chart_that_can_be_installed_gets_an_application(read):
    files = {f"{folder}/Chart.yaml": f"name: {folder[-3:]}" for folder in ("web", "web/charts/sub", "tests/any")}
    found = read(files | {"lib/Chart.yaml": "{name: lib, type: library}"})
    assert (found["roots"], found["deployed"]) == ([], ["web"])
    assert "path: web" in found["ofCharts"]
    assert read({"root.yaml": [application("own", path="web")]})["ofCharts"] == ""


def test_values_do_not_add_a_tag_that_no_pod_uses(read):
    ingress = item("Ingress", "web", "networking.k8s.io/v1", rules=[{"host": "www.example.org"}])
    helm = {"valuesObject": {"image": {"repository": "registry.example.org/web", "tag": ""}}}
    web = workload("web", image="registry.example.org/web:1")
    found = read({"web.yaml": [application("web", path="web", helm=helm)], "web/all.yaml": [ingress, web]})
    assert found["ownImages"] == ["registry.example.org/web:1"]


def test_a_public_image_is_the_users_own_only_under_the_name_of_his_repository(read):
    workloads = [workload(owner, image=f"ghcr.io/{owner}/lab:1") for owner in ("someone", "other")]
    found = read({"web.yaml": [application("web", path="web")], "web/all.yaml": workloads})
    assert (found["publishedImages"], found["ownImages"]) == (["ghcr.io/someone/lab:1"], [])
