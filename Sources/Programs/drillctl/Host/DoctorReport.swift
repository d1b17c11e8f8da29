import DrillEngine
import DrillManifest
import Evidence
import Foundation
import Machines
import Provisioning

/// A report of how far each stage got on this host, for somebody who debugs a failure without access to the host.
struct DoctorReport {
    /// The table of the host's checks.
    let checks: String
    /// The chosen profile and provider, or why there are none.
    let lab: String
    let cache: Cache

    /// The report, without secrets and without the users of URLs.
    func text() throws -> String {
        let host = Evidence.Host.current
        let entries = try cache.list()
        let parts = [
            (
                "drillctl",
                "\(PackageVersion.number), \(Installation.share == nil ? "built from sources" : "installed")"
            ),
            (
                "host",
                "\(host.system); \(host.kernel); \(host.architecture); \(host.cores) cores; \(host.memoryBytes >> 20) MiB"
            ),
            ("lab", lab),
            ("stage 1: the host", checks),
            (
                "stage 2: the last set-up",
                Self.end(
                    of: try? String(contentsOfFile: "\(cache.root)/setup.log", encoding: .utf8), lines: 15)
            ),
            (
                "stage 3: the last build of tools, image and checkpoint",
                Self.end(of: BuildLog(in: cache).text, lines: 80)
            ),
            (
                "the cache",
                Self.end(
                    of: entries.prefix(20).map { "\($0.kind) \($0.name): \($0.state.rawValue)" }.joined(
                        separator: "\n"), lines: 20)
            ),
            (
                "stage 4: the last run",
                Self.end(of: (try? Verdicts.store.verdicts())?.table(color: false), lines: 80)
            ),
        ]
        let redactor = try entries.filter { $0.kind == "checkpoint" && [.ready, .inUse].contains($0.state) }
            .reduce(Redactor.none) { try $0.adding(SecretStore(folder: "\($1.path)/safe").secrets()) }
        let text = parts.map { "## \($0)\n\($1)\n" }.joined(separator: "\n")
        return redactor.redact(text.replacing(/:\/\/[^\/\s]+@/, with: "://"))
    }

    private static func end(of text: String?, lines: Int) -> String {
        let kept = (text ?? "").split(whereSeparator: \.isNewline).suffix(lines)
        return kept.isEmpty ? "nothing yet" : kept.joined(separator: "\n")
    }
}
