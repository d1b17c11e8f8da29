import Boundary
import DrillManifest

/// Mozilla's certificate authorities, for the operator's side; the host's own store may also have production's.
package struct PublicAuthorities {
    private let folder: String

    /// Uses the copy of the certificates in a sandbox's folder.
    package init(sandbox: String) { folder = "\(sandbox)/authorities" }

    /// Copies them from the host, once.
    package func collect() async throws {
        guard !HostFiles.isFolder(folder) else { return }
        try HostFiles.makePrivateFolder(folder)
        let script = #"""
            cd "$0"
            cp /usr/share/ca-certificates/mozilla/*.crt .
            openssl rehash .
            awk 1 /usr/share/ca-certificates/mozilla/*.crt >ca-certificates.crt
            """#
        let result = try await HostCommand.run(["sh", "-ec", script, folder], deadline: .seconds(60))
        guard result.succeeded else {
            throw DrillError(
                "the public certificate authorities could not be collected", lastSeen: result.lastWords,
                next: "\(HostRequirements.sudo)apt-get install ca-certificates openssl")
        }
    }

    /// All of them in one text; empty unless they were collected.
    var bundle: String { HostFiles.text("\(folder)/ca-certificates.crt") ?? "" }

    /// Adds a certificate of the sandbox's own, which is then also `/etc/ssl/certs/NAME.pem`.
    package func include(_ certificate: String, as name: String) async throws {
        try HostFiles.write(certificate, to: "\(folder)/\(name).pem")
        let script = #"""
            cd "$0"
            cat "$1" >>ca-certificates.crt
            ln -s "$1" "$(openssl x509 -hash -noout -in "$1").0"
            """#
        let result = try await HostCommand.run(
            ["sh", "-ec", script, folder, "\(name).pem"], deadline: .seconds(60))
        guard result.succeeded else {
            throw DrillError(
                "the certificate authority \(name) could not be added", lastSeen: result.lastWords)
        }
    }

    /// Has the operator's side trust them, if they were collected.
    func add(to root: inout OperatorRoot) {
        let mount = Mount(source: folder, target: "/etc/ssl/certs")
        guard HostFiles.isFolder(folder), !root.mounts.contains(mount) else { return }
        root.mounts.append(mount)
        // With `operator.ca`, pip would trust only the lab's CA. aws-cli has its own list of CAs (trust.sh), and
        // REQUESTS_CA_BUNDLE, which is otherwise harmless, would then hide the lab's CA from Python's requests.
        let forAWS = root.environment["CURL_CA_BUNDLE"] == nil ? "REQUESTS_CA_BUNDLE" : "AWS_CA_BUNDLE"
        for name in ["PIP_CERT", forAWS] where root.environment[name] == nil {
            root.environment[name] = "/etc/ssl/certs/ca-certificates.crt"
        }
    }
}
