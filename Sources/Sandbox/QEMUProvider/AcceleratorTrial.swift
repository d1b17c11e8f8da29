import Boundary
import Foundation
import Machines

extension Accelerator {
    /// QEMU's `-accel` option.
    var option: String {
        switch self {
        case .kvm: "kvm"
        case .emulation: "tcg,thread=multi"
        }
    }

    /// Chooses the accelerator that DRILL_ACCELERATOR names, or else the one under which a guest works faster.
    ///
    /// `/dev/kvm` can exist, open and make a VM whose guest never prints a line (seen on a cloud host), and nested KVM can
    /// be slower than emulation. So the image's own kernel boots and starts programs under each, for half a minute at most.
    ///
    /// The answer is kept in the file `memory` until the host boots again or has another version of QEMU. If it is
    /// emulation, it is kept for a day only, since a busy host may have caused it.
    ///
    /// - Parameter image: The folder with `vmlinuz` and `initrd`.
    static func choose(
        architecture: Architecture, image: String, rememberedIn memory: String,
        environment: [String: String] = ProcessInfo.processInfo.environment
    ) async throws -> AcceleratorChoice {
        if let named = environment["DRILL_ACCELERATOR"], !named.isEmpty {
            guard let forced = Accelerator(rawValue: named) else {
                throw MachineError("DRILL_ACCELERATOR is neither kvm nor emulation", lastSeen: named)
            }
            return AcceleratorChoice(
                accelerator: forced, tried: [], reason: "DRILL_ACCELERATOR says so", subject: "")
        }
        let candidate = Accelerator.kvm
        guard access("/dev/kvm", R_OK | W_OK) == 0 else {
            return AcceleratorChoice(
                accelerator: .emulation, tried: ["kvm"],
                reason: "/dev/kvm is missing, or this user may not open it", subject: "")
        }
        let subject = try await describe(architecture)
        if let known = saved(AcceleratorChoice.self, at: memory), known.subject == subject,
            known.accelerator == candidate || isOfToday(memory)
        {
            return known
        }
        let accelerated = await trial(of: image, on: architecture, under: candidate)
        if case .untried(let why) = accelerated {
            try Task.checkCancellation()
            // QEMU failed before any guest kernel ran, which says nothing about the host. So this is not saved, and the
            // next start tries again.
            return AcceleratorChoice(
                accelerator: .emulation, tried: [candidate.rawValue], reason: why, subject: "")
        }
        let emulated =
            accelerated == .unfinished
            ? .unfinished : await trial(of: image, on: architecture, under: .emulation)
        try Task.checkCancellation()
        let (accelerator, reason) = faster(kvm: accelerated, emulation: emulated)
        let choice = AcceleratorChoice(
            accelerator: accelerator, tried: [candidate.rawValue], reason: reason, subject: subject)
        // If the choice cannot be saved, the next start tries again.
        try? JSONEncoder().encode(choice).write(to: URL(filePath: memory), options: .atomic)
        return choice
    }

    /// The accelerator whose trial was the faster one, and the reason in words.
    static func faster(kvm: Trial, emulation: Trial) -> (accelerator: Accelerator, reason: String) {
        guard case .finished(let accelerated) = kvm else {
            return (.emulation, "a guest did not boot and start programs in \(alarm) s under kvm")
        }
        let words = String(format: "a guest booted and started programs in %.1f s under kvm", accelerated)
        guard case .finished(let emulated) = emulation else { return (.kvm, words) }
        return (
            accelerated <= emulated ? .kvm : .emulation,
            words + String(format: ", and in %.1f s emulated", emulated)
        )
    }

    private static func isOfToday(_ file: String) -> Bool {
        let written = try? FileManager.default.attributesOfItem(atPath: file)[.modificationDate] as? Date
        return written.map { $0.timeIntervalSinceNow > -86400 } ?? false
    }

    /// The versions of the host's kernel and of QEMU, in one line, with the id of the host's boot where there is one.
    ///
    /// A virtual host may be moved to hardware on which its accelerator no longer works, and then it boots again.
    private static func describe(_ architecture: Architecture) async throws -> String {
        let version = try await architecture.programVersion()
        var host = utsname()
        uname(&host)
        let release = withUnsafeBytes(of: &host.release) {
            String(decoding: $0.prefix(while: { $0 != 0 }), as: UTF8.self)
        }
        let boot = try? String(contentsOfFile: "/proc/sys/kernel/random/boot_id", encoding: .utf8)
        return [release, version, boot?.trimmingCharacters(in: .whitespacesAndNewlines)]
            .compactMap(\.self).joined(separator: " / ")
    }

    /// The result of booting a test guest under one accelerator.
    enum Trial: Equatable {
        case finished(seconds: Double)
        /// The guest did not finish within the time limit.
        case unfinished
        /// QEMU could not be run, or ended by itself before the work was done.
        case untried(String)
    }

    /// How long a trial may take, in seconds.
    private static let alarm = 30

    /// Boots the kernel without a disk or a network, and has the initrd's shell start programs.
    ///
    /// The guest's memory is mapped from a file, as in a restore, because that can be slow under nested KVM. The kernel
    /// panics when the shell ends, and QEMU ends then. If it hangs, `timeout` ends it, since there is no sandbox to do so.
    private static func trial(of image: String, on architecture: Architecture, under candidate: Accelerator)
        async -> Trial
    {
        let folder: TemporaryFolder
        do { folder = try TemporaryFolder() } catch { return .untried("\(error)") }
        defer { folder.remove() }
        let memory = "\(folder.path)/memory"
        let work = "n=0; while [ $n -lt 200 ]; do /bin/sh -c :; n=$((n+1)); done; echo started $n programs"
        let command = [
            "timeout", "--signal=KILL", "\(alarm)", architecture.program, "-nodefaults", "-no-user-config",
            "-display", "none", "-nic", "none", "-machine", "\(architecture.machineModel),memory-backend=ram",
            "-object",
            "memory-backend-file,id=ram,size=512M,share=off,mem-path=\(memory.replacing(",", with: ",,"))",
            "-accel", candidate.option, "-cpu", architecture.processor(under: candidate), "-m", "512M",
            "-serial", "stdio",
            "-kernel", "\(image)/vmlinuz", "-initrd", "\(image)/initrd", "-no-reboot",
            "-append", #"console=\#(architecture.console) quiet panic=-1 rdinit=/bin/sh -- -c "\#(work)""#,
        ]
        do {
            let said = try await HostCommand.run(command, deadline: .seconds(alarm + 10))
            if said.text.contains("started 200 programs") { return .finished(seconds: said.seconds) }
            guard said.exit != 128 + SIGKILL else { return .unfinished }
            return .untried(
                "QEMU ended before the test guest finished under \(candidate.rawValue): \(said.lastWords)")
        } catch {
            return .untried("QEMU could not be run under \(candidate.rawValue): \(error)")
        }
    }
}

extension Architecture {
    /// The first line that QEMU for this processor prints about its version.
    func programVersion() async throws -> String {
        do {
            let said = try await HostCommand.run([program, "--version"], deadline: .seconds(30))
            return String(said.text.prefix { $0 != "\n" })
        } catch BoundaryError.notStarted(_, let reason) {
            throw MachineError(
                "\(program) could not be started", lastSeen: reason, next: "run `drillctl doctor`")
        }
    }
}
