import Foundation
import Machines

/// The command line of one machine's QEMU, as seen from inside the sandbox's namespace.
struct QEMUCommand {
    /// Where the machine's memory comes from.
    enum Memory {
        /// Fresh memory that dies with the process.
        case fresh
        /// A file that holds the memory, written as the guest runs: it becomes a checkpoint's memory.
        case written(to: String)
        /// The memory in a frozen file, mapped copy-on-write, so that the file itself never changes.
        case loaded(from: String)
    }

    let spec: MachineSpec
    let architecture: Architecture
    let accelerator: Accelerator
    let memory: Memory
    /// The folder of the machine's sockets, inside the namespace.
    let folder: String
    let tap: String
    /// How far the machine's clock is behind the host's when it boots; nil if it is not behind.
    let clockLag: Duration?

    var arguments: [String] {
        [architecture.program, "-name", spec.name, "-nodefaults", "-no-user-config", "-display", "none"]
            + ["-machine", "\(architecture.machineModel),memory-backend=ram", "-accel", accelerator.option]
            + [
                "-cpu", architecture.processor(under: accelerator), "-smp", "\(spec.cpus)", "-m",
                "\(spec.memoryMB)M",
            ]
            + ["-object", memoryObject]
            + ["-qmp", "unix:\(folder)/qmp.sock,server=on,wait=off", "-serial", "file:\(folder)/serial.log"]
            + ["-kernel", "/image/vmlinuz", "-initrd", "/image/initrd", "-append", kernelArguments]
            + disk + network + agent + clock
            + ["-device", "virtio-rng-pci"]
            + incoming
    }

    private var memoryObject: String {
        let size = "size=\(spec.memoryMB)M"
        return switch memory {
        case .fresh: "memory-backend-ram,id=ram,\(size)"
        case .written(let path): "memory-backend-file,id=ram,\(size),mem-path=\(path),share=on"
        case .loaded(let path): "memory-backend-file,id=ram,\(size),mem-path=\(path),share=off"
        }
    }

    private var incoming: [String] {
        if case .loaded = memory { ["-incoming", "defer"] } else { [] }
    }

    private var disk: [String] {
        // The server's socket exists a moment before the server listens, so QEMU tries again for a few seconds.
        let node =
            "driver=qcow2,node-name=disk,file.driver=nbd,file.open-timeout=10,file.server.type=unix"
        return [
            "-blockdev", "\(node),file.server.path=\(folder)/disk.sock",
            "-device", "virtio-blk-pci,drive=disk,write-cache=on",
        ]
    }

    /// QEMU's id for the machine's end of the network cable.
    static let lan = "lan"

    private var network: [String] {
        [
            "-netdev", "tap,id=\(Self.lan),ifname=\(tap),script=no,downscript=no",
            "-device", "virtio-net-pci,netdev=\(Self.lan),romfile=,mac=\(spec.hardwareAddress)",
        ]
    }

    private var agent: [String] {
        [
            "-chardev", "socket,id=agent,path=\(folder)/agent.sock,server=on,wait=off",
            "-device", "virtio-serial-pci",
            "-device", "virtserialport,chardev=agent,name=org.qemu.guest_agent.0",
        ]
    }

    /// The option that sets the hardware clock with which the machine boots.
    private var clock: [String] {
        guard let clockLag else { return [] }
        let time = Date(timeIntervalSinceNow: -Double(clockLag.components.seconds))
        let stamp = time.formatted(.iso8601.year().month().day().time(includingFractionalSeconds: false))
        return ["-rtc", "base=\(stamp)"]
    }

    /// The kernel's command line: the root, the machine's name and address, and options that skip what is slow under emulation.
    ///
    /// The root's options are those of the image's `/etc/fstab`, which nothing applies at boot.
    private var kernelArguments: String {
        [
            "root=/dev/vda rw rootfstype=ext4 rootflags=noatime,errors=remount-ro console=\(architecture.console)",
            "systemd.hostname=\(spec.name) net.ifnames=0 quiet loglevel=4 systemd.show_status=false",
            "systemd.setenv=MACHINE_ADDRESS=\(spec.address)",
            // Images have no AppArmor tools, and without them Docker starts no container under a kernel that has it on.
            "apparmor=0",
            "mitigations=off nokaslr nowatchdog cryptomgr.notests no_timer_check random.trust_cpu=on",
        ].joined(separator: " ")
    }
}
