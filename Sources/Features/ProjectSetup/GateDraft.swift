import Basics
import DrillEngine
import Foundation
import Runbooks
import StrictYAML

/// The texts of the files that `drillctl init` writes into `.gate/`.
enum GateDraft {
    /// A change class, the regular expression that detects it, and the reason to show to the user.
    private typealias Sign = (changeClass: String, pattern: String, why: String)

    /// Patterns that are matched against the changed lines.
    private static let inChangedLines: [Sign] = [
        (
            "vault",
            #"(?i)\bcapabilities\s*=\s*\[[\s"\\]*($|(read|create|update|patch|delete|list|sudo|deny)\b)|\b(vault|bao) (policy|auth|secrets|write|operator)\b|sys/(policies|auth|mounts|seal)"#,
            "a Vault policy, login, engine or seal"
        ),
        (
            "postgres",
            #"(?i)\bpg_hba\b|\b(alter|create|drop)\s+(table|database|role|schema)\b|\bpostgresql_(db|user|privs)\b"#,
            "who may log in to the database, or its schema"
        ),
        (
            "storage",
            #"(?i)\bmkfs\b|\blonghorn\b|\bStorageClass\b|PersistentVolume|\b(lv|vg|pv)create\b"#,
            "a file system or a volume"
        ),
        (
            "kubernetes", #"^\s*apiVersion:|\bkubectl\b|\bk3s\b|\bhelm (install|upgrade)\b"#,
            "the cluster, or what runs in it"
        ),
        ("gitops", #"(?i)argoproj\.io|\bargocd\b|kustomization|fluxcd"#, "what a reconciler applies"),
        (
            "dns",
            #"(?i)\bnameserver\b|resolv\.conf|(?-i:\bIN\s+(SOA|A|AAAA|CNAME|MX|NS|TXT)\b)|cloudflare_(dns_)?(record|zone)"#,
            "a name, a zone, or which server is asked"
        ),
        (
            "pki", #"(?i)-----BEGIN [A-Z ]*(CERTIFICATE|PRIVATE KEY)|\bopenssl\b|subjectAltName"#,
            "a certificate or a key"
        ),
    ]

    /// Patterns that put a whole file into a class, whichever line has changed.
    ///
    /// They match only at the start of a line, so that a play which embeds such a file does not match.
    private static let inWholeFile: [Sign] = [
        ("vault", #"^path\s+"[^"]*"\s*\{"#, "a file with a Vault policy"),
        (
            "storage", #"^kind:\W*(StorageClass|PersistentVolume)\b|^apiVersion:\W*longhorn\.io/"#,
            "a file that defines a storage class or a volume"
        ),
        ("kubernetes", #"^apiVersion:"#, "a file of Kubernetes objects"),
        (
            "gitops", #"^apiVersion:.*(argoproj|fluxcd|kustomize\.config\.k8s)\.io/"#,
            "a file that a reconciler follows"
        ),
        ("dns", #"^\$(ORIGIN|TTL)\b"#, "a zone file"),
        ("pki", #"^-----BEGIN [A-Z ]*(CERTIFICATE|PRIVATE KEY)"#, "a file with a certificate or a key"),
    ]

    /// The gate's rules for a repository that has these files.
    static func rules(for paths: [String], runbook: String) -> String {
        let harmless = [".gitignore", "LICENSE", "LICENSE.*", "**/*.md", "docs/**", "evidence/.gitignore"]
        let aside = [".gate", ".gitea", ".github", ".gitignore", "docs", "drills", "evidence", "LICENSE"]
        let tops = Set(
            paths.filter { !$0.hasSuffix(".md") }.map { path in
                path.contains("/") ? "\(path.prefix { $0 != "/" })/**" : path
            }
        )
        .filter { !aside.contains($0.replacing("/**", with: "")) }.sorted()
        let lab =
            "  - paths: &lab \(YAMLText.list(tops))\n    classes: [ansible]\n    why: what production is made from\n"
            + "  - paths: [\"**/migrations/**\"]\n    classes: [postgres]\n    why: a migration\n"
            + inChangedLines.map { rule(for: $0) }.joined()
            + inWholeFile.map { rule(for: $0, more: "    wholeFile: true\n") }.joined()
        return """
            # Which classes of change a file belongs to. Every rule that matches counts, and a file that none matches is refused.
            # A change needs the drills that RECOVERY_MAP.md lists for its classes, and the checks of policy.yml.
            # Whatever these rules say, a file that verdicts are bound to is not harmless, and a person approves each change of what
            # judges changes: the CI's workflows, the manifest, human.yml, and the scripts of probes, stores and faults.
            # The files of a clone that the profile seeds are called clones/NAME/PATH here, and need a rule too.
            rules:
              - paths: [".gate/**", ".gitea/**", ".github/**", RECOVERY_MAP.md, "drills/*/profile.yml", "drills/*/parity.yml"]
                classes: [recovery]
                decided: true
                why: the gate's configuration and the drills' checks
              - paths: \(YAMLText.list(["drills/**", runbook]))
                classes: [recovery]
                why: the runbook and its drills
            \(tops.isEmpty ? "" : lab)  - paths: \(YAMLText.list(harmless))
                harmless: true
                why: documentation

            """
    }

    private static func rule(for sign: Sign, more: String = "") -> String {
        "  - paths: *lab\n    content: '\(sign.pattern)'\n\(more)    classes: [\(sign.changeClass)]\n    why: \(sign.why)\n"
    }

    /// The manifest's key `gates`.
    ///
    /// `Parity` and `Plan` are comments, since they cannot pass without files that only the user can supply.
    static func fidelityGates(for paths: [String], in folder: String, hasPlays: Bool) -> String {
        var lines = [
            "# Checks that the lab is like production. List them in .gate/policy.yml to require them."
        ]
        lines +=
            hasPlays
            ? ["gates:", "  Idempotence: {}  # The plays change nothing when they run again."] : ["# gates:"]
        let gates = "\(folder)/gates"
        var open = [
            "Parity: {prod: \(gates)/prod-facts.yml}  # Write there what production runs, as `component: version`."
        ]
        let roots = paths.filter { $0.hasSuffix(".tf") || $0.hasSuffix(".tofu") }
            .filter { !"/\($0)".contains("/modules/") }.map { $0.parent.isEmpty ? "." : $0.parent }
        if !roots.isEmpty {
            open += [
                "Plan:  # Give each root a state without secrets, and add opentofu and its providers to `tools`.",
                "  roots:",
            ]
            open += Set(roots).sorted().map { root in
                let state = "\(gates)/\(root == "." ? "plan" : root.replacing("/", with: "-")).tfstate"
                return
                    "    - {path: \(YAMLText.quoted(root)), plannedOnly: true, state: \(YAMLText.quoted(state))}"
            }
        }
        return (lines + open.map { hasPlays ? "  # \($0)" : "#   \($0)" }).joined(separator: "\n")
    }

    static func policy(for profile: String, hasPlays: Bool) -> String {
        """
        # A verdict older than this does not count.
        maxAgeDays: 40
        # Stand-ins of parity.yml that you accept for a class of changes.
        grants: []
        # What must have passed beside the drills, by profile and class. `Apply` applies the change to the base's lab.
        # The gate then also requires the drills that restore the data which the change has touched.
        # Add `Parity` and `Plan` once the manifest has them under `gates`.
        checks:
        \(checks(of: profile, hasPlays: hasPlays).map { "  \($0)\n" }.joined())
        """
    }

    /// A profile's lines below the policy's key `checks`.
    static func checks(of profile: String, hasPlays: Bool) -> [String] {
        ["\(profile):"]
            + ChangeClass.allCases.filter(\.canBeApplied).map { changeClass in
                "  \(changeClass): [Apply\(hasPlays && changeClass == .ansible ? ", Idempotence" : "")]"
            }
    }

    /// Drafted rules in which the files of production need the drills of playbooks and those of Applications.
    ///
    /// The gate then sees from `Apply` which of the labs a change concerns.
    static func rulesForBothLabs(from rules: String) -> String {
        rules.replacing(/(?m)^(  - paths: &lab \[)(.*\n    classes: \[)(?:ansible|gitops)\]$/) { rule in
            let clones = rule.2.contains("'clones/**'") ? "" : "'clones/**', "
            return "\(rule.1)\(clones)\(rule.2)ansible, gitops]"
        }
    }
}
