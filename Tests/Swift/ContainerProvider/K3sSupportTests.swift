import ContainerProvider
import Machines
import TestSupport
import Testing

/// What a machine supplies to k3s, seen with files and units that only have its names.
@Suite(.slow) struct K3sSupportTests {
    @Test func itsProgramsAreSharedAndItsFolderCanBeRemoved() async throws {
        let limits = try await TinyLab.builder().builder.checkpoint().limits
        #expect(limits.last?.contains("KubeletInUserNamespace") == true)
        try await TinyLab.with { _, one, _ in
            #expect(try await one.shell("stat --format=%U \(TinyLab.k3sProgram)") == "nobody")
            #expect(try await one.shell("stat --file-system --format=%T /var/lib/rancher/k3s") != "overlayfs")
            try await one.shell("rm -r /var/lib/rancher/k3s")
        }
    }

    @Test func eachOfItsUnitsStartsWithTheKubeletsGate() async throws {
        try await TinyLab.stockServers().closing { sandbox in
            let one = try sandbox.machine("one")
            #expect(try await one.run("test", "-e", "/etc/rancher").exit == 1)
            for unit in ["k3s", "k3s-agent"] {
                let dropIns = try await one.shell(
                    """
                    rm -rf /etc/rancher
                    printf '[Service]\\nType=oneshot\\nExecStart=true\\n' >/etc/systemd/system/\(unit).service
                    systemctl start \(unit)
                    cat /etc/rancher/k3s/config.yaml.d/*
                    """)
                #expect(dropIns == "kubelet-arg+: [feature-gates=KubeletInUserNamespace=true]")
            }
        }
    }
}
