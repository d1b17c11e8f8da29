import Evidence
import Foundation

/// Finds out whether the running program is older than the sources in the checkout.
///
/// Evidence names the checkout's commit. If the program was built before an edit, or before another commit was checked
/// out, that commit is not the code that ran.
package struct BuildAge {
    /// The files and folders from which the drills and their engine are compiled, relative to the checkout.
    package static let sources = SourceDigest.harness + ["Drills"]

    /// The program contains every edit of its sources that was made before this time; nil if the time is unknown.
    ///
    /// If it is nil, every source counts as newer than the program. After a build without `make`, this is the time of
    /// linking, so an edit during such a build is not detected.
    let current: Date?

    /// The age of the program that this process runs.
    package static var own: BuildAge { BuildAge(of: Bundle.main.executablePath) }

    init(current: Date?) { self.current = current }

    /// Finds out when a program was built, from the dates of its file and of two marker files in the same folder.
    ///
    /// `make build` leaves the files `begun` and `ended`, whose dates are the start and the end of the build. The start
    /// is better than the date of the program, for two reasons. First, the user may edit a source after it was compiled
    /// but before the program is linked. Second, a build that has nothing to link does not update the program's date.
    ///
    /// The program's date is used only if a marker is missing, or if the program was linked later without `make`.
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

    /// Returns the source files and script or template files below a folder; for a Swift file, returns just that file.
    private func files(at path: String) -> [String] {
        if path.hasSuffix(".swift") { return [path] }
        let allNames = (try? FileManager.default.subpathsOfDirectory(atPath: path)) ?? []
        let sourceSuffixes = [".swift", ".c", ".h", ".mustache", ".css", ".py", ".sh"]
        let names = allNames.filter { name in sourceSuffixes.contains { suffix in name.hasSuffix(suffix) } }
        return names.map { "\(path)/\($0)" }
    }

    private static func modified(_ path: String) -> Date? {
        let attributes = try? FileManager.default.attributesOfItem(atPath: path)
        return attributes?[.modificationDate] as? Date
    }
}
