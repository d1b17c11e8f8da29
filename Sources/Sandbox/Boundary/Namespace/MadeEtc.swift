/// The generated `/etc` of a sandbox, which hides the host's accounts, host names and resolvers.
struct MadeEtc {
    /// The host's folder that holds the files.
    var folder: String

    init(folder: String, hosts: [String: String], asksResolver: Bool = false) throws {
        self.folder = folder
        try HostFiles.makePrivateFolder(folder)
        let names = hosts.sorted { $0.key < $1.key }.map { "\($0.value) \($0.key)\n" }.joined()
        let files = [
            "passwd": """
            root:x:0:0:root:/tmp:/bin/bash
            operator:x:1000:1000:operator:/home/operator:/bin/bash
            nobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin

            """,
            "group": "root:x:0:\noperator:x:1000:\nnogroup:x:65534:\n",
            "hosts": "127.0.0.1 localhost\n::1 localhost\n" + names,
            // There is no resolv.conf, so DNS means the loopback inside, where the sandbox's own resolver listens.
            "nsswitch.conf":
                "passwd: files\ngroup: files\nshadow: files\nhosts: files\(asksResolver ? " dns" : "")\nservices: files\n",
            // The plays' guard (refuse_prod.py) recognises a sandbox by this file, since no variable can hide a mount.
            "drill-sandbox":
                "This is inside a drill's sandbox. i_mean_prod has no effect here.\n",
        ]
        for (name, text) in files { try HostFiles.write(text, to: folder + "/" + name) }
    }

    init(for layout: NamespaceLayout) throws {
        try self.init(
            folder: layout.statusFolder + "/etc", hosts: layout.hosts, asksResolver: layout.asksResolver)
    }

    private static let accounts = ["passwd", "group", "drill-sandbox"]
    private static let names = ["hosts", "nsswitch.conf"]
    /// The only parts of the host's `/etc` that are shown: links in `/usr` and the dynamic linker need them.
    private static let lent = ["/etc/alternatives", "/etc/ld.so.cache", "/etc/ssl/openssl.cnf"]

    /// Every path that ``arguments(_:)`` mounts.
    static let targets = (accounts + names).map { "/etc/" + $0 } + lent

    /// bwrap's arguments that show the files.
    func arguments(_ wall: Wall) -> [String] {
        func show(_ names: [String], of folder: String, by bind: String = "--ro-bind") -> [String] {
            names.flatMap { [bind, "\(folder)/\($0)", "/etc/\($0)"] }
        }
        return show(Self.accounts, of: folder)
            + wall.with(
                .names, show(Self.names, of: folder),
                else: show(Self.names + ["resolv.conf"], of: "/etc", by: "--ro-bind-try"))
            + Self.lent.flatMap { ["--ro-bind-try", $0, $0] }
    }
}
