import Foundation
import StrictYAML
import TestSupport
import Testing

/// The gate's workflow on a forge that is private, and beside the workflows that a repository has.
@Suite(.slow) struct ForgeTests {
    private static let initialize =
        "drillctl init --package https://example.org/a.deb --sha256 $(printf %064d 0)"

    @Test(arguments: [
        ("PACKAGE=$SERVER/own.deb", "installed"), ("PACKAGE=$SERVER/moved/own.deb", "installed"),
        ("PACKAGE=$OTHER/own.deb", "installed"),
        ("PACKAGE=$SERVER/own.deb CA=", "a private CA needs GATE_CA"),
        ("PACKAGE=$SERVER/own.deb TOKEN=wrong", "a private package GATE_TOKEN"),
        (
            "PACKAGE=$SERVER/own.deb SERVER=https://lan.test API=https://lan.test/api",
            "below https://lan.test,"
        ),
        ("PACKAGE=$SERVER/s390x.deb", "the package is for s390x and this runner is"),
    ])
    func `the package comes from behind a private CA, and only the forge gets the token`(
        variables: String, words: String
    ) async throws {
        let step = try YAMLNode(contentsOf: "\(Program.checkout)/docs/ci/gate.yml", name: "gate.yml")
            .anyMapping()
            .require("jobs").anyMapping().require("gate").anyMapping().require("steps").list()[1].anyMapping()
        let job = """
            export API=$SERVER/api TOKEN=secret CA=$(cat cert.pem) GITHUB_ENV=env \(variables)
            export SHA256=$(sha256sum <${PACKAGE##*/} | cut -c -64)
            apt-get() { :; }
            (\(try step.require("run").string()))
            env $(cat env) git ls-remote $OTHER/.git
            echo installed
            """
        try await Laptop.first { $0["job.sh"] = job }.expect(
            #"""
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem -out cert.pem \
                -subj /CN=127.0.0.1 -addext subjectAltName=IP:127.0.0.1
            install -d -m 755 deb/DEBIAN; git update-server-info
            for name in own s390x; do
                printf '%s\n' 'Package: aa' 'Version: 1' "Architecture: ${name/own/$(dpkg --print-architecture)}" >deb/DEBIAN/control
                dpkg-deb --build deb $name.deb &>/dev/null
            done
            python3 \#(Program.checkout)/Tests/Support/forge/serve.py bash -eo pipefail job.sh || true
            [ ! -e leaked ]
            """#, says: words)
    }

    @Test func `on Gitea, init writes into the folder that is in use`() async throws {
        let one = try await Laptop.first { $0[".github/workflows/test.yml"] = "on: push\n" }
        try await one.expect(
            "\(Self.initialize); [ ! -e .gitea ]", says: "wrote .github/workflows/gate.yml", "GATE_CA")
        try await one.expect(
            "mkdir -p .gitea/workflows; mv .github/workflows/gate.yml .gitea/workflows; \(Self.initialize)",
            says: "switches off the workflows in .github/workflows")
    }

    @Test func `init names a workflow that applies before a merge`() async throws {
        let one = try await Laptop.first {
            $0[".gitea/workflows/iac/apply.yml"] = "on: push\njobs: {a: {steps: [{run: tofu apply}]}}\n"
        }
        try await one.expect(
            Self.initialize, says: "warning: .gitea/workflows/iac/apply.yml:2: `tofu apply` runs on push")
    }
}
