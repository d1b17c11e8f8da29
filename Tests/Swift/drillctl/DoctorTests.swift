import Foundation
import Testing

/// What `drillctl doctor` says of this host, and of one that lacks something, imitated by hiding parts of this one.
@Suite struct DoctorTests {
    @Test func aProgramIsMissingOnlyIfItIsNotOnThePath() async throws {
        var program = try Program()
        program.environment = ["PATH": "/nowhere:\(program.scratch)"]
        try FileManager.default.createSymbolicLink(
            atPath: "\(program.scratch)/socat", withDestinationPath: "/bin/true")
        let table = try await program.run(["doctor"]).out.replacing(/\ +/, with: " ")
        #expect(table.contains("\nok socat SCRATCH/socat\n"), "\(table)")
        #expect(table.contains("\nMISSING ssh not on PATH"), "\(table)")
    }

    @Test(
        "A host that cannot hold the wall is told what it lacks and what mends it",
        arguments: [
            ("namespaces", ["--disable-userns"], "the kernel refuses user namespaces", "sysctl --ignore -w "),
            ("/dev/net/tun", ["--dev", "/dev"], "there is none", "modprobe tun"),
        ])
    func lacks(_ check: String, _ options: [String], _ what: String, _ remedy: String) async throws {
        var program = try Program()
        program.wrapper = ["/usr/bin/bwrap", "--unshare-user", "--dev-bind", "/", "/"] + options + ["--"]
        let ended = try await program.run(["doctor", "--provider", "qemu"])
        #expect(ended.exit == 1)
        let line = try #require(ended.out.split(separator: "\n").first { $0.contains("MISSING  \(check) ") })
        #expect(line.contains(what))
        let fixes = try #require(ended.out.firstMatch(of: /missing; fix with: .*/)).0
        #expect(fixes.ranges(of: remedy).count == 1, "\(fixes)")
    }

    @Test(arguments: [
        (["run", "VaultSeal"], "make setup"),
        (["up", "--provider", "qemu"], "make setup PROVIDER=qemu"),
    ])
    func `a host without the lab's programs gets one error`(command: [String], remedy: String) async throws {
        var program = try Program()
        try program.hideLabPrograms()
        let ended = try await program.run(command)
        #expect(ended.exit == 2 && ended.err.split(separator: "\n").count == 1, "\(ended)")
        #expect(ended.err.hasPrefix("drillctl: this host is not set up: it lacks bwrap, "), "\(ended)")
        #expect(ended.err.hasSuffix("; next: run `\(remedy)`\n"), "\(ended)")
    }

    @Test func `a user without subordinate ids is sent to the set-up`() async throws {
        var program = try Program()
        program.wrapper = [
            "/usr/bin/bwrap", "--unshare-user", "--uid", "4711", "--dev-bind", "/", "/",
            "--ro-bind", "/dev/null", "/etc/subuid", "--",
        ]
        let ended = try await program.run(["up"])
        #expect(ended.exit == 2 && ended.err.split(separator: "\n").count == 1, "\(ended)")
        #expect(ended.err.hasSuffix("subordinate user ids; next: run `make setup`\n"), "\(ended)")
    }

    @Test func theReportSaysWhereABuildStoppedAndHoldsNoSecret() async throws {
        var program = try Program()
        let cache = "\(program.scratch)/own-cache"
        let checkpoint = "\(cache)/checkpoint/\(String(repeating: "a", count: 16))"
        let secrets = [
            "of-the-checkpoint", "hvs.CAESIJlU9JMYEhOPYv4igdhm9PnZDrabYTobQ4Ymnlq1qY", "of-the-mirror",
            "of-a-variable",
        ]
        for folder in [cache, "\(checkpoint)/safe/ssh"] {
            try FileManager.default.createDirectory(
                atPath: folder, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
        }
        for (file, text) in [
            "\(checkpoint)/manifest.json": "{}", "\(checkpoint)/safe/password": secrets[0],
            "\(cache)/last-build.log":
                "token \(secrets[1])\nerror: site.yml failed; last seen: \(secrets[0])\n",
            "\(cache)/setup.log": "Get:1 https://me:\(secrets[2])@mirror.example.org/debian\n",
        ] { try text.write(toFile: file, atomically: false, encoding: .utf8) }
        program.folder = program.scratch
        program.environment = ["DRILL_CACHE": cache, "VAULT_TOKEN": secrets[3]]
        _ = try await program.run(["doctor", "--report"])
        let report = try String(contentsOfFile: "\(program.scratch)/doctor-report.txt", encoding: .utf8)
        #expect(
            report.contains("error: site.yml failed") && report.contains("mirror.example.org"), "\(report)")
        #expect(secrets.filter(report.contains) == [])
    }
}
