import DrillManifest
import Testing

/// Which workflows may change production before a merge.
struct WorkflowTests {
    private static let apply = "steps: [{run: tofu -chdir=iac apply -auto-approve}]"
    private static let both = "{push: {branches: [main]}, pull_request: }"

    private func objections(on events: String, jobs: String) -> [String] {
        let files = [
            ".gitea/workflows/a.yml": "on: \(events)\njobs: {a: {\(jobs)}}\n",
            ".gitea/workflows/called.yml": "on: workflow_call\njobs: {a: {\(Self.apply)}}\n",
            ".gitea/workflows/ring.yml":
                "on: workflow_call\njobs: {a: {uses: ./.gitea/workflows/ring.yml}}\n",
            "deploy/action.yml": "runs: {using: composite, \(Self.apply)}\n",
        ]
        return Workflows(among: Array(files.keys), in: "/nonexistent") { files[$0] }.objections()
    }

    @Test(arguments: [
        ("{push: {paths: [iac]}}", "steps: [{uses: dflook/terraform-apply@v1}]"),
        ("[pull_request]", apply),
        ("{pull_request: {types: [closed]}}", apply),
        ("{push: {branches: ['**']}}", "steps: [{run: kubectl -n shop apply -f .}]"),
        ("push", "steps: [{run: ansible-playbook --check a.yml && sudo /usr/bin/ansible-playbook a.yml}]"),
        ("push", "steps: [{uses: dawidd6/action-ansible-playbook@v2}]"),
        ("{push: }", "uses: ./.gitea/workflows/called.yml"),
        ("push", "steps: [{uses: ./deploy}]"),
        ("push", "if: github.ref == 'refs/heads/main' || true, \(apply)"),
        ("push", "if: github.event_name == 'push', \(apply)"),
        ("push", "if: \"!(github.ref == 'refs/heads/main')\", \(apply)"),
        ("pull_request_target", "if: github.ref == 'refs/heads/main', \(apply)"),
        ("push", "if: github.ref_name == 'main'}, b: {needs: a, if: always(), \(apply)"),
        ("push", "steps: [{run: kind create cluster}, {run: tofu apply}]"),
    ])
    func `these are refused`(events: String, jobs: String) {
        #expect(objections(on: events, jobs: jobs).count == 1)
    }

    @Test(arguments: [
        (".gitea/workflows/iac/apply.yml", 1), (".gitea/workflows-old/apply.yml", 0), ("docs/apply.yml", 0),
    ])
    func `a subfolder of the workflows counts, and no other folder`(path: String, count: Int) {
        let workflows = Workflows(among: [path], in: "/nonexistent") { _ in
            "on: pull_request\njobs: {a: {\(Self.apply)}}\n"
        }
        #expect(workflows.objections().count == count)
    }

    @Test(arguments: [
        ("workflow_dispatch", apply), ("{push: {branches: [main]}}", apply),
        ("{push: {tags: ['v*']}}", apply),
        ("push", "if: github.ref == 'refs/heads/main', \(apply)"),
        (both, "if: \"${{ github.event_name != 'pull_request' && (a || b) }}\", \(apply)"),
        (both, "if: gitea.event_name == 'push' || gitea.event_name == 'schedule', \(apply)"),
        ("{pull_request: {types: [closed]}}", "if: github.event.pull_request.merged == true, \(apply)"),
        ("push", "if: github.ref_name == 'main'}, b: {needs: a, \(apply)"),
        ("push", "uses: ./.gitea/workflows/ring.yml"),
        ("push", "steps: [{run: tofu plan -destroy}, {uses: dflook/terraform-plan@v1}]"),
        ("push", "steps: [{run: ansible-playbook --check site.yml}, {run: echo run tofu apply later}]"),
        ("push", "steps: [{run: helm lint . && pip install yamllint}, {run: helm diff upgrade a .}]"),
        ("push", "steps: [{run: kubectl apply --dry-run=server -f .}, {run: vault write auth/jwt/login}]"),
        ("push", "steps: [{uses: helm/kind-action@v1}, {run: helm install a .}]"),
        ("push", "steps: [{run: apt-get install terraform ansible}, {uses: azure/setup-helm@v4}]"),
    ])
    func `these are not`(events: String, jobs: String) {
        #expect(objections(on: events, jobs: jobs) == [])
    }
}
