import Boundary
import ContainerProvider
import Foundation
import Machines
import Synchronization
import Testing

/// Two machines with a few files and a login, and nothing else.
final class TinyLab: LabRecipe {
    /// A program of a container image, large enough to be shared with the checkpoint.
    static let sharedProgram = "/var/lib/containerd/snapshot/program"
    static let k3sProgram = "/var/lib/rancher/k3s/data/1/bin/program"
    /// Where the plays leave a ``MixedFile``.
    static let mixedFile = "/srv/data/image"

    let plan: LabPlan
    let provisioningInputs: [String: String] = [:]
    let provisioningSettings = TinyLab.plays
    /// What the builder has called since it provisioned, in order.
    let calls = Mutex<[String]>([])

    private static let plays = """
        install -d -o tester -m 700 /home/tester/.ssh
        cat >/home/tester/.ssh/authorized_keys
        mkdir -p /srv/data /var/lib/containerd/snapshot
        echo provisioned >/srv/data/note
        chown tester /srv/data/note
        rm -f /etc/issue.net
        head -c 2M /dev/zero | tr '\\0' p >\(sharedProgram)
        chmod 755 \(sharedProgram)
        install -D \(sharedProgram) \(k3sProgram)
        head -c 2M /dev/zero | tr '\\0' d >/var/lib/containerd/meta.db
        \(MixedFile.script(making: mixedFile))
        """

    init(folder: String) {
        var plan = LabPlan(
            profile: "tiny", folder: folder,
            machines: ["one", "two"].enumerated().map { number, name in
                var spec = MachineSpec(
                    name: name, address: "10.77.0.\(number + 1)",
                    hardwareAddress: "52:54:00:4d:00:0\(number + 1)",
                    memoryMB: 384)
                spec.cpus = number + 1
                return spec
            }, diskMB: 2048)
        plan.names = ["two.home": "10.77.0.2"]
        plan.production = []
        self.plan = plan
    }

    func provision(_ sandbox: Sandbox, progress: BringUp) async throws {
        let made = try await sandbox.namespace.run(
            ["sh", "-ec", "cd /safe; ssh-keygen -q -t ed25519 -N '' -f key; cat key.pub; rm key.pub"],
            deadline: .seconds(60))
        try await sandbox.everyMachine { try await $0.shell(Self.plays, input: made.text) }
    }

    func awaken(_ sandbox: Sandbox, progress: BringUp) { calls.withLock { $0.append("awaken") } }
    func handOver(_ sandbox: Sandbox) { calls.withLock { $0.append("handOver") } }

    func verifyHealthy(_ sandbox: Sandbox, deadline: Duration) async throws {
        calls.withLock { $0.append("verifyHealthy") }
        try await sandbox.everyMachine { machine in
            try await eventually("sshd runs", within: deadline) {
                try await machine.shell("systemctl is-active ssh")
            }
        }
    }

    /// A builder over the user's own cache, so that the image is built once and not in every run of the tests.
    static func builder(
        provider: any Provider = ContainerMachines(), runs: RunFolders? = nil
    ) throws -> (builder: CheckpointBuilder, lab: TinyLab) {
        let cache = try Cache.standard()
        let programs = "\(cache.root)/tools/tiny-lab-1"
        try HostFiles.makePrivateFolder(programs)
        try HostFiles.write("#!/bin/sh\necho hello\n", to: "\(programs)/greet")
        let lab = TinyLab(folder: programs)
        let builder = CheckpointBuilder(
            profile: lab, provider: provider,
            image: DebianImage(suite: "bookworm", packages: [], user: "tester", programs: programs),
            cache: cache,
            runs: try runs ?? RunFolders.open(), tools: programs,
            progress: BringUp(timings: cache.timings) { if $0.contains("done in") { print($0) } })
        return (builder, lab)
    }

    /// Two blank stock servers, of the image that the tutorial has too.
    static func stockServers() async throws -> Sandbox {
        let usual = try builder().builder
        let image = DebianImage(suite: "bookworm", packages: [], user: "deploy")
        return try await CheckpointBuilder(
            profile: TinyLab(folder: usual.tools), provider: usual.provider,
            image: image,
            cache: usual.cache, runs: .open(), tools: usual.tools, progress: usual.progress
        ).bootBlank(purpose: "a test")
    }

    /// Calls `body` with a restored sandbox and its two machines.
    static func with(
        provider: any Provider = ContainerMachines(),
        _ body: (Sandbox, _ one: any Machine, _ two: any Machine) async throws -> Void
    )
        async throws
    {
        let builder = try builder(provider: provider).builder
        try await builder.restore(builder.checkpoint(), purpose: "a test", use: .visit).closing {
            try await body($0, $0.machine("one"), $0.machine("two"))
        }
    }
}

extension Machine {
    /// The output of a script that must succeed, without its last newline.
    @discardableResult
    func shell(_ script: String, input: String? = nil) async throws -> String {
        let said = try await run(["bash", "-ec", script], input: input, deadline: .seconds(60))
        guard said.exit == 0 else {
            throw MachineError("\(name): \(script)", lastSeen: said.stdout + said.stderr)
        }
        return said.stdout.trimmingCharacters(in: .newlines)
    }

    /// Whether a connection to a peer's port 22 is accepted.
    func reaches(_ peer: String) async throws -> Bool {
        try await run("timeout", "2", "bash", "-c", "exec 3<>/dev/tcp/\(peer)/22").exit == 0
    }

    /// Waits until ``reaches(_:)`` holds.
    func waitUntilItReaches(_ peer: String) async throws {
        try await eventually("\(name) reaches \(peer)", within: .seconds(60)) {
            try await reaches(peer) ? () : nil
        }
    }

    var bootID: String { get async throws { try await shell("cat /proc/sys/kernel/random/boot_id") } }
}
