import Basics
import DrillLab
import EmbeddedPython
import FaultsAndProbes
import Foundation
import Provisioning
import Surveys

/// Runs a job on old files, since one such as `find -mtime +30 -delete` does nothing in a new lab.
enum OldFiles {
    static let program = Python.Components.old_files

    /// Returns the age in days of the youngest file that the job deletes, by the label of its data.
    ///
    /// The lab's own files stay young, so the trial loses no data.
    static func deleted(by job: ScheduledJob, in parts: [LabData.Part], of lab: LabAccess) async throws
        -> [String: Int]
    {
        var paths: [String: [String: [String]]] = [:]
        for part in parts where part.files.contains(where: { $0.item.kind != .database }) {
            for file in part.watchedFiles {
                paths[file.machine, default: [:]][part.label, default: []].append(file.path)
            }
        }
        guard !paths.isEmpty else { return [:] }
        func run(_ verb: String, input: [String: String] = [:]) async throws -> [String] {
            let printed = try await lab.lines(on: Array(paths.keys), input: input) { _ in
                "python3 -ISc \(program.asShellWord) \(verb)"
            }
            return Array(printed.values.joined())
        }
        _ = try await run(
            "plant", input: paths.mapValues { String(decoding: try JSONEncoder().encode($0), as: UTF8.self) })
        // A job that fails halfway may have deleted files too.
        _ = try await lab.succeeds(job.command)
        return try await run("collect").reduce(into: [:]) { all, line in
            all.merge(
                try JSONDecoder().decode([String: Int].self, from: Data(line.utf8)), uniquingKeysWith: min)
        }
    }
}
