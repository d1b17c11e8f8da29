import Basics
import Boundary
import DrillManifest
import EmbeddedPython
import Foundation
import Machines

/// Runs `builder.py` for one image, reports its steps, and finds out why it has failed.
struct BuildahRun {
    /// What `builder.py` reads.
    private struct Spec: Encodable {
        let root: String, shown: [String: String], layers: String, scratch: String
        let archive: String, log: String, name: String, target: String, options: [String]
    }

    private struct Outcome {
        let succeeded: Bool
        let output: BuildOutput
        let missed: [MissedDownload]
    }

    private let source: ImageSource
    private let plan: BuildPlan
    private let site: Site
    private let spec: Spec
    /// The file that lists the hosts without which a build of this image has succeeded.
    private let spareHostsFile: String

    private var entry: ProfileManifest.ImageEntry { source.entry }

    private static let longestBuild = Duration.seconds(2 * 3600)

    /// - Parameters:
    ///   - shown: The host's folders that the build may read, by their paths inside.
    ///   - folder: Where the archive is written.
    init(
        of source: ImageSource, plan: BuildPlan, seeing shown: [String: String], layers: GrowingEntry,
        at site: Site, into folder: String
    ) {
        self.source = source
        self.plan = plan
        self.site = site
        spec = Spec(
            root: "\(site.folder)/root", shown: shown, layers: layers.folder,
            scratch: "\(site.folder)/scratch",
            archive: "\(folder)/\(OwnImage.archiveFile)", log: "\(layers.path)/build.log",
            name: OwnImage.nameInArchive(for: source.entry.name), target: source.entry.target ?? "",
            options: source.options(below: "/source"))
        spareHostsFile = "\(layers.path)/spare-hosts"
    }

    /// Builds the image; nil if that has succeeded.
    ///
    /// Many programs also ask hosts that they do not need, as for telemetry. So a missed download explains a failure only if
    /// the failed step has asked for it.
    func run(with downloads: Downloads) async throws -> BuildFailure? {
        let spare = Set((HostFiles.text(spareHostsFile) ?? "").split(separator: "\n").map(String.init))
        func named(in outcome: Outcome) -> [MissedDownload] {
            outcome.missed.filter { missed in outcome.output.lines.contains { $0.contains(missed.host) } }
        }
        func suspects(in outcome: Outcome) -> [MissedDownload] {
            let named = named(in: outcome).map(\.host)
            return outcome.missed.filter { named.contains($0.host) || !spare.contains($0.host) }
        }
        var outcome = try await attempt(with: downloads)
        // All earlier steps are in the cache now, so the second time only the failed one asks for anything.
        if !outcome.succeeded, named(in: outcome).isEmpty, !suspects(in: outcome).isEmpty {
            outcome = try await attempt(with: downloads)
        }
        guard outcome.succeeded else {
            return BuildFailure(
                of: "\(entry.name)", file: entry.file, output: outcome.output, log: spec.log,
                missed: suspects(in: outcome), gitIgnores: source.gitIgnores)
        }
        let refused = outcome.missed.filter(\.isRefused).map(\.host)
        try HostFiles.write(spare.union(refused).sorted().joined(separator: "\n"), to: spareHostsFile)
        return nil
    }

    private func attempt(with downloads: Downloads) async throws -> Outcome {
        try HostFiles.write(Python.Machines.machine, to: "\(site.folder)/machine.py")
        try HostFiles.write(Python.Machines.builder, to: "\(site.folder)/builder.py")
        let json = try String(decoding: JSONEncoder().encode(spec), as: UTF8.self)
        let reporting = Task {
            while true {
                try await Task.sleep(for: .seconds(1))
                let output = self.output(loggedIn: spec.log)
                guard let step = output.step else { continue }
                let place = "\(entry.file):\(step.line): \(step.summary)"
                BringUp.noteObstacle(output.hasImage ? "saving the image" : place)
            }
        }
        defer { reporting.cancel() }
        let (result, missed) = try await downloads.offer(at: site) {
            try await site.namespace.runSupervisor(
                ["/usr/bin/python3", "-BES", "\(site.folder)/builder.py", json], title: ["buildah", "build"],
                deadline: Self.longestBuild, outputLimit: 64 << 20)
        }
        // Buildah's errors come with its output.
        guard result.succeeded || !result.text.isEmpty else {
            throw DrillError(
                "Buildah could not be started", lastSeen: result.lastWords, next: "drillctl doctor")
        }
        return Outcome(
            succeeded: result.succeeded, output: BuildOutput(result.text, of: plan), missed: missed)
    }

    private func output(loggedIn file: String) -> BuildOutput {
        BuildOutput(
            String(decoding: FileManager.default.contents(atPath: file) ?? Data(), as: UTF8.self), of: plan)
    }
}
