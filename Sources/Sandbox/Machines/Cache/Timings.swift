import Boundary
import Foundation

/// How long each step took the last time it succeeded, kept across runs.
///
/// Each step has a small file, which is replaced as a whole. So processes need no lock, and the last one to write wins.
package struct Timings: Sendable {
    private let folder: String

    init(folder: String) { self.folder = folder }

    /// Separate timings for one lab, since a step's time depends on the project, the profile and the provider.
    package func of(profile: String, provider: String, in project: String) -> Timings {
        var key = CacheKey()
        key.add("project", string: project)
        return Timings(folder: path("\(profile) on \(provider) in \(key.digest.prefix(8))"))
    }

    /// How long the step took last time; nil if it never ran here.
    package func last(_ step: String) -> Duration? {
        guard let data = FileManager.default.contents(atPath: path(step)),
            let seconds = Double(String(decoding: data, as: UTF8.self))
        else { return nil }
        return .seconds(seconds)
    }

    /// Saves how long the step took; if that fails, only the next run's progress messages lack it.
    func record(_ step: String, _ duration: Duration) {
        try? HostFiles.makePrivateFolder(folder)
        let text = "\(duration / .seconds(1))"
        try? Data(text.utf8).write(to: URL(filePath: path(step)), options: .atomic)
    }

    private func path(_ step: String) -> String {
        let name = step.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? step
        return "\(folder)/\(name.prefix(200))"
    }
}
