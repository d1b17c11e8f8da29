import Evidence
import Foundation

/// Finds out whether the running program is older than the sources in the checkout.
///
/// Evidence names the checkout's commit. If the program was built before an edit, or before another commit was checked
/// out, that commit is not the code that ran.
package struct BuildAge {
    /// The files and folders from which the drills are compiled, relative to the checkout.
    package static let sources = SourceDigest.harness + ["Drills"]

    /// The time up to which the program includes edits of its sources; if nil, every source counts as newer.
    ///
    /// After a build without `make`, this is the time of linking. An edit during such a build is not detected.
    let current: Date?

    /// The age of the program that this process runs.
    package static var own: BuildAge { BuildAge(of: Bundle.main.executablePath) }

    init(current: Date?) { self.current = current }

    /// Reads the age of a program from the dates of its file and of two marker files in the same folder.
    ///
    /// `make build` writes the markers `begun` and `ended`. The date of `begun` is used, for two reasons. A
    /// source may be edited after it was compiled but before the build ends. And a build that has nothing to link
    /// does not update the program's date. The program's own date is used only if the markers are missing, or if
    /// it was linked later without `make`.
    init(of program: String?) {
        let linked = program.flatMap(Self.modified)
        let folder = program.map { URL(filePath: $0).deletingLastPathComponent() }
        let begun = folder.flatMap { Self.modified($0.appending(path: "begun").path) }
        let ended = folder.flatMap { Self.modified($0.appending(path: "ended").path) }
        if let linked, let begun, let ended, linked <= ended { current = begun } else { current = linked }
    }

    /// The path of the first source that is newer than the program; nil if there is none.
    package func newerSource(in checkout: String, below sources: [String] = sources) -> String? {
        let current = current ?? .distantPast
        let paths = sources.lazy.flatMap { source in files(at: "\(checkout)/\(source)") }
        return paths.first { path in
            guard let modified = Self.modified(path) else { return false }
            return modified > current
        }
    }

    /// Returns the path itself for a Swift file, or all compiled and embedded files below a folder.
    private func files(at path: String) -> [String] {
        if path.hasSuffix(".swift") { return [path] }
        let below = (try? FileManager.default.subpathsOfDirectory(atPath: path)) ?? []
        let compiled = [".swift", ".c", ".h", ".mustache", ".css", ".py", ".sh"]
        let names = below.filter { name in compiled.contains { suffix in name.hasSuffix(suffix) } }
        return names.map { "\(path)/\($0)" }
    }

    private static func modified(_ path: String) -> Date? {
        let attributes = try? FileManager.default.attributesOfItem(atPath: path)
        return attributes?[.modificationDate] as? Date
    }
}
