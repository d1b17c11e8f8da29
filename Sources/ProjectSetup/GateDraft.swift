import Foundation

/// The texts of the files that `drillctl init` writes into `.gate/`.
enum GateDraft {
    /// The gate's rules for a repository that has these files.
    static func rules(for paths: [String], runbook: String) -> String {
        let harmless = [".gitignore", "LICENSE", "LICENSE.*", "**/*.md", "docs/**", "evidence/.gitignore"]
        let aside = [".gate", ".gitignore", "docs", "drills", "evidence", "LICENSE"]
        let tops = Set(
            paths.filter { !$0.hasSuffix(".md") }.map { path in
                path.contains("/") ? "\(path.prefix { $0 != "/" })/**" : path
            }
        )
        .filter { !aside.contains($0.replacing("/**", with: "")) }.sorted()
        let byContent = [
            (
                "vault",
                #"(?i)capabilities\s*=|\b(vault|bao) (policy|auth|secrets|write|operator)\b|sys/(policies|auth|mounts|seal)"#,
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
                #"(?i)\bnameserver\b|resolv\.conf|\bIN\s+(SOA|A|AAAA|CNAME|MX|NS|TXT)\b|cloudflare_(dns_)?(record|zone)"#,
                "a name, a zone, or which server is asked"
            ),
            (
                "pki", #"(?i)-----BEGIN [A-Z ]*(CERTIFICATE|PRIVATE KEY)|\bopenssl\b|subjectAltName"#,
                "a certificate or a key"
            ),
        ].map { "  - paths: *lab\n    content: '\($1)'\n    classes: [\($0)]\n    why: \($2)\n" }
        let lab =
            "  - paths: &lab \(ProjectDraft.list(tops))\n    classes: [ansible]\n    why: what builds the lab\n"
            + byContent.joined()
        return """
            # Which classes of change a file belongs to. Every rule that matches counts, and a file that none matches is refused.
            # A change needs the drills that RECOVERY_MAP.md lists for its classes; a class without a drill is refused.
            rules:
              - paths: [".gate/**", RECOVERY_MAP.md, "drills/*/profile.yml", "drills/*/parity.yml"]
                classes: [recovery]
                decided: true
                why: what the gate decides by, and what a drill must show
              - paths: \(ProjectDraft.list(["drills/**", runbook]))
                classes: [recovery]
                why: the runbook and its drills
            \(tops.isEmpty ? "" : lab)  - paths: \(ProjectDraft.list(harmless))
                harmless: true
                why: words for people

            """
    }

    static let policy = """
        # A verdict older than this does not count.
        maxAgeDays: 40
        # Stand-ins of parity.yml that count for a class of changes all the same.
        grants: []
        # What must have passed beside the drills, by profile and class, such as {sandbox: {ansible: [Apply]}}.
        checks: {}

        """
}
