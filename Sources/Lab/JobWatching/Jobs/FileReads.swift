import EmbeddedPython
import FaultsAndProbes
import Provisioning

/// Watches which of some files are read in a scratch lab.
package struct FileReads {
    /// The files that were accessed, by machine.
    package struct Events {
        package let read: [String: Set<String>]
        package let written: [String: Set<String>]
        /// The files that were first read after a unit or a container had restarted.
        let readAfterRestart: [String: Set<String>]
        /// The folders of watched files whose entries were listed.
        let listed: [String: Set<String>]
    }

    private static let watched = "/run/drill-watched", log = "/run/drill-reads"

    private let lab: LabAccess
    private let machines: [String]

    /// Begins to watch some files, by their machines, and ends an earlier watch there.
    package init(of files: [String: Set<String>], in lab: LabAccess) async throws {
        self.lab = lab
        machines = files.filter { !$1.isEmpty }.map(\.key)
        let program = Python.Components.watch_reads
        let script = """
            systemctl stop drill-reads || true
            cat >\(Self.watched); : >\(Self.log)
            printf %s \(program.asShellWord) >\(Self.log).py
            systemd-run --collect --unit=drill-reads --service-type=forking python3 -IS \(Self.log).py \(Self.watched) \(Self.log)
            """
        _ = try await lab.lines(on: machines, input: files.mapValues { $0.joined(separator: "\n") }) { _ in
            script
        }
    }

    package func end() async throws -> Events {
        let events = try await lab.lines(on: machines) { _ in
            "systemctl stop drill-reads && cat \(Self.log) || true"
        }
        func files(_ mark: String) -> [String: Set<String>] {
            events.mapValues {
                Set($0.filter { $0.hasPrefix(mark) }.map { String($0.dropFirst(mark.count)) })
            }
        }
        return Events(
            read: files("read "), written: files("written "), readAfterRestart: files("late "),
            listed: files("listed "))
    }
}
