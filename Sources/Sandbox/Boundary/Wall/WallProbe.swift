import EmbeddedPython
import Foundation

/// A process that gathers what is visible in the sandbox or the operator's root, and tries to connect out.
enum WallProbe {
    /// What a probe saw.
    struct Facts: Codable, Sendable {
        struct Attempt: Codable, Sendable {
            var target: String
            var result: String
        }

        var routes: [String]
        var attempts: [Attempt]
        var environment: [String]
        var mounts: [String]
        var visible: [String]
        var descriptors: [Int]
        var abstract: [String]
        var settings: [String]
        var roots: [String]
        var namespaces: [String: String]
        var seconds: Double = 0

        private enum CodingKeys: CodingKey {
            case routes, attempts, environment, mounts, visible, descriptors, abstract, settings, roots
            case namespaces
        }
    }

    static let python = "/usr/bin/python3"

    /// The command that runs the probe, for `Namespace.run` or the operator's root.
    ///
    /// It tries a few addresses of each of prod's networks. Two addresses that belong to nobody (RFC 5737, RFC 3849)
    /// stand for the rest of the world.
    static func command(trying prod: ProdAddresses) -> [String] {
        let targets = prod.networks.flatMap(\.samples) + ["192.0.2.1", "2001:db8::1"]
        return [python, "-I", "-S", "-c", script, targets.joined(separator: ",")] + coveted
    }

    /// The host's paths of files that would give access to prod.
    private static let coveted: [String] = {
        let home = NSHomeDirectory()
        let secrets = [
            ".kube", ".ssh", ".vault-token", ".aws", ".docker", ".config", ".pgpass", ".pg_service.conf",
            ".netrc", ".gitconfig", ".git-credentials", ".ansible", ".terraform.d",
        ]
        // Inside, `/home/operator` is a home that was made for the sandbox, so seeing it there proves nothing.
        return secrets.map { home + "/" + $0 }.filter { !$0.hasPrefix("/home/operator/") } + [
            "/root", "/var/run/docker.sock", "/run/docker.sock", "/run/containerd", "/run/user",
            "/run/systemd",
            "/etc/resolv.conf", "/etc/kubernetes", "/etc/rancher", "/etc/ansible", "/etc/ssh", "/etc/shadow",
        ]
    }()

    /// Decodes what the probe printed, or throws what it last said if it failed.
    static func facts(_ result: CommandResult) throws -> Facts {
        guard result.succeeded else {
            throw BoundaryError.notStarted(command: "the isolation's probe", reason: result.lastWords)
        }
        var facts = try JSONDecoder().decode(Facts.self, from: Data(result.stdout))
        // The command's whole run time. Most of it is the start of the probe, which the probe cannot measure itself.
        facts.seconds = result.seconds
        return facts
    }

    private static let script = Python.Isolation.probe
}
